package apidrive.piece.cloud;

import static apidrive.common.problem.Problem.STORE_FULL;
import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;
import static apidrive.testing.TestClient.concurrently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.config.ConfigReader;
import apidrive.common.config.Settings;
import apidrive.common.problem.ProblemException;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreSecrets;
import apidrive.directory.features.store.StoreUsage;
import apidrive.piece.ByteStore;
import apidrive.piece.ByteStoreContract;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tests that the store of every provider passes. Each test has a new account. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ProviderContract<P extends TestProvider> extends ByteStoreContract {
    final P provider;
    TestProvider.Account account;
    private final CloudHttp http = new CloudHttp(true, InetAddress::getAllByName, Duration.ofMinutes(1));

    ProviderContract(P provider) {
        this.provider = provider;
    }

    @BeforeEach
    void createAccount() {
        account = TestProvider.Account.random();
        provider.user = account;
        provider.tokenSeconds = 3_600;
        provider.setOutage(null);
    }

    @AfterAll
    void stop() {
        http.close();
        provider.close();
    }

    @Override
    protected AccountStore store() {
        Providers providers = providers(provider.settings());
        return providers.open(new StoreAddress(UUID.randomUUID(), provider.provider.kind(), Map.of()),
                tokens(providers));
    }

    @Override
    protected ByteStore unreachableStore() {
        ByteStore store = store();
        provider.setOutage(call -> call.answer(502));
        return store;
    }

    @Test
    void reports_the_profile_and_the_quota() {
        AccountStore store = store();
        store.put(UUID.randomUUID(), bytes(700));

        assertThat(store.profile())
                .isEqualTo(new Profile(account.uid, Optional.of("Ada L."), Optional.of(account.email)));
        assertThat(store.usage()).isEqualTo(new StoreUsage(Optional.of(account.capacity), 700));
    }

    @Test
    void lists_all_pages_and_nothing_of_another_store() {
        ByteStore store = store();
        ByteStore other = store();
        assertThat(keys(store)).isEmpty();

        List<UUID> stored = fill(store);

        assertThat(keys(store)).containsExactlyInAnyOrderElementsOf(stored);
        assertThat(keys(other)).isEmpty();
        assertThat(other.get(stored.get(0))).isEmpty();
    }

    @Test
    void a_full_account_refuses_pieces_but_returns_and_deletes_them() {
        ByteStore store = store();
        List<UUID> stored = fill(store);
        account.capacity = 1;

        assertThatThrownBy(() -> store.put(UUID.randomUUID(), bytes(10))).isInstanceOfSatisfying(
                ProblemException.class, failure -> assertThat(failure.problem()).isEqualTo(STORE_FULL));
        assertThat(stored).allSatisfy(key -> assertThat(store.get(key)).contains(bytes(10)));
        stored.forEach(store::delete);
        assertThat(account.files).isEmpty();
    }

    @Test
    void a_repeated_put_replaces_damaged_bytes() {
        ByteStore store = store();
        UUID key = UUID.randomUUID();
        store.put(key, bytes(10));
        account.files.replaceAll((name, intact) -> new byte[10]);

        store.put(key, bytes(10));

        assertThat(store.get(key)).contains(bytes(10));
    }

    @Test
    void concurrent_callers_refresh_an_expired_token_once() {
        ByteStore store = store();
        for (int round = 1; round <= 2; round++) {
            provider.expireAccessTokens();

            concurrently(8, _ -> (int) store.usage().used());

            assertThat(account.refreshes).hasValue(round);
        }
    }

    @Test
    void refreshes_a_token_shortly_before_it_expires() {
        provider.tokenSeconds = 10;
        ByteStore store = store();
        provider.tokenSeconds = 3_600;

        store.usage();
        store.usage();

        assertThat(account.refreshes).hasValue(1);
    }

    @Test
    void a_revoked_grant_asks_to_connect_again() {
        ByteStore store = store();

        provider.revoke(account);

        assertUnavailable(() -> store.get(UUID.randomUUID()), "connect the account again");
    }

    @Test
    void a_wrong_client_secret_is_not_blamed_on_the_user() {
        Map<String, String> settings = new HashMap<>(provider.settings());
        settings.put(provider.provider + "_CLIENT_SECRET", "wrong");

        assertUnavailable(() -> tokens(providers(settings)), "refuses the client id or secret");
    }

    @Test
    void waits_for_a_rate_limit_but_not_without_end() {
        ByteStore store = store();

        provider.busyCalls.set(2);
        assertThat(store.get(UUID.randomUUID())).isEmpty();

        provider.busyCalls.set(3);
        assertUnavailable(() -> store.get(UUID.randomUUID()), "too many requests");
    }

    @ParameterizedTest
    @CsvSource({"200, text/html", "404, text/html", "409, text/html", "404, application/json", "401, text/html"})
    void an_error_page_is_neither_success_nor_a_missing_piece(int status, String type) {
        ByteStore store = store();
        UUID key = UUID.randomUUID();
        store.put(key, bytes(1));

        provider.setOutage(call -> call.answer(status, type, "{\"message\":\"text of a stranger\"}".getBytes(UTF_8)));

        Stream.<Runnable>of(() -> store.put(key, bytes(1)), () -> store.get(key), () -> store.delete(key),
                () -> keys(store), store::usage).forEach(call -> assertUnavailable(call, ""));
        provider.setOutage(null);
        assertThat(store.get(key)).contains(bytes(1));
    }

    /** Stores enough pieces for three pages. */
    static List<UUID> fill(ByteStore store) {
        List<UUID> keys = Stream.generate(UUID::randomUUID).limit(2 * TestProvider.PAGE_SIZE + 1).toList();
        keys.forEach(key -> store.put(key, bytes(10)));
        return keys;
    }

    static void assertUnavailable(Runnable call, String detail) {
        assertThatThrownBy(call::run).hasMessageContaining(detail).hasMessageNotContaining("stranger")
                .isInstanceOfSatisfying(ProblemException.class,
                        failure -> assertThat(failure.problem()).isEqualTo(STORE_UNAVAILABLE));
    }

    Providers providers(Map<String, String> settings) {
        return new Providers(ConfigReader.read(Settings.of(new Properties(), settings)).clouds(), http,
                InstantSource.system());
    }

    StoreSecrets tokens(Providers providers) {
        OAuthClient client = providers.client(provider.provider.kind());
        Authorization request = new Authorization(provider.provider, "https://node.example/", "a", Secret.random());
        URI back = provider.consent(client.consentPage(request));
        return new UnsavedSecrets(client.redeem(request, TestServer.parameters(back.getRawQuery()).get("code")));
    }
}
