package apidrive.http.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;

import apidrive.directory.base.identity.FormerNames;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.CredentialLimit;
import org.junit.jupiter.api.Test;

class RecentClientsTest {
    private static final int CLIENTS = 5_000;

    @Test
    void keeps_fewer_clients_whose_folders_have_long_paths() {
        assertThat(countKept("short/")).isEqualTo(CLIENTS);
        assertThat(countKept(("a".repeat(39) + "/").repeat(99))).isLessThan(600);
    }

    private static long countKept(String folder) {
        CredentialLimit limit = new CredentialLimit(
                Optional.of(new CredentialLimit.Folder(FilePath.parse("ada", folder), 1)), CredentialLimit.Access.ALL);
        Identity ada = new Identity("ada", Optional.empty(), false, Optional.empty(), Optional.empty(), limit,
                FormerNames.NONE);
        RecentClients recent = new RecentClients();
        IntStream.range(0, CLIENTS).forEach(number -> recent.update("secret" + number, Optional.of(ada)));
        return IntStream.range(0, CLIENTS)
                .filter(number -> recent.before(Duration.ZERO, "secret" + number).isPresent()).count();
    }
}
