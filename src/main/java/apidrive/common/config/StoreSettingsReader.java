package apidrive.common.config;

import static apidrive.common.config.Setting.*;
import static apidrive.common.config.SettingValues.httpUrl;
import static apidrive.common.config.SettingValues.name;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.net.DesktopUrl;
import apidrive.common.text.UpperCase;

/** Reads the settings of the stores for pieces: clouds and desktop members. */
final class StoreSettingsReader {
    private static final Pattern ENDPOINT = Pattern.compile("(authorize|token|api|content) *= *(\\S+)");

    private final SettingValues values;

    StoreSettingsReader(SettingValues values) {
        this.values = values;
    }

    CloudConfig clouds() {
        Map<String, CloudConfig.App> apps = new HashMap<>();
        app(DROPBOX_CLIENT_ID, DROPBOX_CLIENT_SECRET, DROPBOX_URLS, "").ifPresent(app -> apps.put("dropbox", app));
        app(ONEDRIVE_CLIENT_ID, ONEDRIVE_CLIENT_SECRET, ONEDRIVE_URLS, values.text(ONEDRIVE_SCOPE))
                .ifPresent(app -> apps.put("onedrive", app));
        app(GOOGLE_CLIENT_ID, GOOGLE_CLIENT_SECRET, GOOGLE_URLS, "").ifPresent(app -> apps.put("google", app));
        app(BOX_CLIENT_ID, BOX_CLIENT_SECRET, BOX_URLS, "").ifPresent(app -> apps.put("box", app));
        return new CloudConfig(values.flag(ALLOW_PRIVATE_CLOUDS), Map.copyOf(apps), objectStore());
    }

    DesktopConfig members(URI url) {
        List<DesktopUrl> urls = values.list(MEMBER_URLS).stream().flatMap(text -> DesktopUrl.parse(text)
                .or(() -> values.reject(MEMBER_URLS, "must be addresses such as ssl://HOST:PORT", Optional.empty()))
                .stream()).toList();
        return new DesktopConfig(values.text(MEMBER_HOST), values.optionalPort(MEMBER_PORT),
                values.optionalPort(MEMBER_TLS_PORT), urls,
                Optional.ofNullable(url).filter(_ -> !values.text(URL).isEmpty()).map(URI::getHost));
    }

    private Map<String, String> objectStore() {
        values.requireTogether(OBJECT_STORE_BUCKET, OBJECT_STORE_URL);
        for (Setting key : List.of(OBJECT_STORE_ACCESS_KEY, OBJECT_STORE_SECRET_KEY)) {
            values.requireTogether(key, OBJECT_STORE_URL);
            values.requireTogether(OBJECT_STORE_URL, key);
        }
        String url = values.text(OBJECT_STORE_URL);
        if (!url.isEmpty() && httpUrl(url).isEmpty()) {
            values.addError(name(OBJECT_STORE_URL) + " " + SettingValues.HTTP_URL_RULE);  // it may contain a secret
        }
        return url.isEmpty() ? Map.of() : Map.of("Url", url, "Bucket", values.text(OBJECT_STORE_BUCKET),
                "Region", values.text(OBJECT_STORE_REGION), "AccessKey", values.text(OBJECT_STORE_ACCESS_KEY),
                "SecretKey", values.text(OBJECT_STORE_SECRET_KEY));
    }

    private Optional<CloudConfig.App> app(Setting id, Setting secret, Setting urls, String scope) {
        Map<CloudConfig.Endpoint, URI> endpoints = endpoints(urls);
        if (values.text(id).isEmpty() != values.text(secret).isEmpty()) {
            values.addError(name(id) + " and " + name(secret) + " must be set together");
        }
        return values.text(id).isEmpty() ? Optional.empty() : Optional.of(new CloudConfig.App(values.text(id),
                values.text(secret), endpoints, Optional.of(scope).filter(text -> !text.isEmpty())));
    }

    private Map<CloudConfig.Endpoint, URI> endpoints(Setting setting) {
        Map<CloudConfig.Endpoint, URI> urls = new HashMap<>();
        for (String text : values.list(setting)) {
            Matcher pair = ENDPOINT.matcher(text);
            Optional<URI> url = pair.matches() ? httpUrl(pair.group(2)) : Optional.empty();
            if (url.isEmpty()) {
                return values.reject(setting, "must list authorize=URL, token=URL, api=URL or content=URL", Map.of());
            }
            urls.put(CloudConfig.Endpoint.valueOf(UpperCase.of(pair.group(1))), url.get());
        }
        return Map.copyOf(urls);
    }
}
