package apidrive.piece.cloud;

import java.util.Map;

import apidrive.common.config.CloudConfig.Endpoint;
import apidrive.directory.features.store.StoreKind;

/** The companies whose accounts can be stores, with their addresses and the narrowest scopes that are enough. */
public enum Provider {
    /** The type of the app, which the operator chooses, limits it to a folder. */
    DROPBOX(StoreKind.DROPBOX, "Dropbox",
            "account_info.read files.metadata.read files.content.read files.content.write",
            Map.of("token_access_type", "offline"),
            urls("https://www.dropbox.com/oauth2/authorize", "https://api.dropboxapi.com/oauth2/token",
                    "https://api.dropboxapi.com/2", "https://content.dropboxapi.com/2")),
    ONEDRIVE(StoreKind.ONEDRIVE, "OneDrive", "offline_access User.Read Files.ReadWrite.AppFolder", Map.of(),
            urls("https://login.microsoftonline.com/common/oauth2/v2.0/authorize",
                    "https://login.microsoftonline.com/common/oauth2/v2.0/token",
                    "https://graph.microsoft.com/v1.0", "https://graph.microsoft.com/v1.0")),
    /** Google sends a refresh token only after it has asked for consent. */
    GOOGLE(StoreKind.GOOGLE, "Google Drive", "openid email profile https://www.googleapis.com/auth/drive.appdata",
            Map.of("access_type", "offline", "prompt", "consent"),
            urls("https://accounts.google.com/o/oauth2/v2/auth", "https://oauth2.googleapis.com/token",
                    "https://www.googleapis.com", "https://www.googleapis.com/upload")),
    /** Box has no folders for apps. */
    BOX(StoreKind.BOX, "Box", "root_readwrite", Map.of(),
            urls("https://account.box.com/api/oauth2/authorize", "https://api.box.com/oauth2/token",
                    "https://api.box.com/2.0", "https://upload.box.com/api/2.0"));

    private final StoreKind kind;
    private final String title;
    private final String scope;
    private final Map<String, String> offlineParameters;
    private final Map<Endpoint, String> urls;

    Provider(StoreKind kind, String title, String scope, Map<String, String> offlineParameters,
            Map<Endpoint, String> urls) {
        this.kind = kind;
        this.title = title;
        this.scope = scope;
        this.offlineParameters = offlineParameters;
        this.urls = urls;
    }

    public StoreKind kind() {
        return kind;
    }

    /** The name that people know. */
    public String title() {
        return title;
    }

    String scope() {
        return scope;
    }

    /** The parameters of an authorization request that ask for a refresh token. */
    Map<String, String> offlineParameters() {
        return offlineParameters;
    }

    String url(Endpoint endpoint) {
        return urls.get(endpoint);
    }

    private static Map<Endpoint, String> urls(String authorize, String token, String api, String content) {
        return Map.of(Endpoint.AUTHORIZE, authorize, Endpoint.TOKEN, token, Endpoint.API, api, Endpoint.CONTENT,
                content);
    }
}
