package apidrive.piece.cloud;

import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;

import apidrive.common.config.CloudConfig;
import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreKind;
import apidrive.directory.features.store.StoreSecrets;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;

/** Opens the stores of the providers with which the operator has registered an app. Thread-safe. */
final class Providers {
    static final int MAX_REFRESHES = 2;  // each holds a database connection while it waits for the provider
    private static final int MAX_FOLDER_IDS = 10_000;

    private final Map<Provider, OAuthClient> clients = new EnumMap<>(Provider.class);
    private final Semaphore refreshes = new Semaphore(MAX_REFRESHES, true);
    private final LoadingCache<UUID, Object> refreshLocks =
            Caffeine.newBuilder().weakValues().executor(Runnable::run).build(_ -> new Object());
    private final Cache<UUID, String> boxFolderIds =
            Caffeine.newBuilder().maximumSize(MAX_FOLDER_IDS).executor(Runnable::run).build();

    Providers(CloudConfig config, CloudHttp http, InstantSource clock) {
        for (Provider provider : Provider.values()) {
            Optional.ofNullable(config.apps().get(provider.kind().text()))
                    .ifPresent(app -> clients.put(provider, new OAuthClient(provider, app, http, clock)));
        }
    }

    List<Provider> configured() {
        return List.copyOf(clients.keySet());
    }

    /** Throws STORE_UNAVAILABLE if this node has no app for the kind. */
    OAuthClient client(StoreKind kind) {
        return clients.values().stream().filter(client -> client.provider().kind() == kind).findFirst()
                .orElseThrow(() -> STORE_UNAVAILABLE.because(
                        "this node needs the setting APIDRIVE_" + kind.name() + "_CLIENT_ID to use the store"));
    }

    AccountStore open(StoreAddress address, StoreSecrets secrets) {
        OAuthClient client = client(address.kind());
        ProviderApi api = new ProviderApi(client, address.id(), secrets, refreshLocks.get(address.id()), refreshes);
        return switch (client.provider()) {
            case DROPBOX -> new DropboxStore(api);
            case ONEDRIVE -> new OneDriveStore(api);
            case GOOGLE -> new GoogleDriveStore(api);
            case BOX -> new BoxStore(api, boxFolderIds);
        };
    }
}
