package apidrive.api.admin;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.common.config.NodeConfig;
import apidrive.common.config.Setting;
import apidrive.common.wire.Document;
import apidrive.http.connection.TomcatSettings;

/**
 * Finds the mistakes in a node's installation that an administrator's request reveals. Pure.
 *
 * @param host   the host name in the request
 * @param tomcat empty in another container
 */
public record SetupReport(NodeConfig config, String host, String contextPath, Optional<TomcatSettings> tomcat) {
    private static final Predicate<String> IS_LOOPBACK =
            Pattern.compile("(?i)(.+\\.)?localhost|127\\.[\\d.]+|0\\.0\\.0\\.0|\\[?::1]?").asMatchPredicate();

    /** Returns the warnings, the gravest first. */
    public List<Document> warnings() {
        return Stream.of(accessLog(), address(), plainHttp(), connector()).flatMap(Optional::stream).toList();
    }

    private Optional<Document> accessLog() {
        return tomcat.filter(TomcatSettings::logsUrls).map(_ -> warning("access-log",
                "Tomcat’s access log records the secrets of links",
                "Anyone who reads that log can open the shared files. Remove the AccessLogValve from server.xml, "
                + "restart Tomcat, and delete the old access logs."));
    }

    private Optional<Document> address() {
        URI url = config.publicUrl();
        Setting setting = urlSetting();
        boolean isMissing = tomcat.isPresent() && config.settings().text(setting).isEmpty();
        boolean isOnlyLocal = IS_LOOPBACK.test(url.getHost()) && !IS_LOOPBACK.test(host);
        if (!isMissing && !isOnlyLocal && url.getRawPath().endsWith(contextPath)) {
            return Optional.empty();
        }
        return Optional.of(warning("url", "Links and invitations begin with " + url,
                "Other people cannot open them. Set " + setting.environmentKey() + " to the address of the drive"
                + (contextPath.isEmpty() ? "" : ", including " + contextPath) + ", and restart this server."));
    }

    private Optional<Document> plainHttp() {
        URI url = config.publicUrl();
        boolean isOneMachine = IS_LOOPBACK.test(url.getHost()) && IS_LOOPBACK.test(host);
        if (isOneMachine || "https".equalsIgnoreCase(url.getScheme())) {
            return Optional.empty();
        }
        return Optional.of(warning("plain-http", "People sign in over plain HTTP",
                "Others on the network can read their passwords and files. Turn on HTTPS here or in a proxy, set "
                + urlSetting().environmentKey() + " to the https address, and restart this server."));
    }

    private Setting urlSetting() {
        return config.settings().text(Setting.PUBLIC_URL).isEmpty() ? Setting.URL : Setting.PUBLIC_URL;
    }

    private Optional<Document> connector() {
        return tomcat.map(TomcatSettings::missingAttributes).filter(missing -> !missing.isEmpty())
                .map(missing -> warning("connector",
                        "Tomcat can make sync apps and S3 programs fail",
                        "Set these attributes of the Connector in server.xml, and restart Tomcat: "
                        + String.join(" ", missing)));
    }

    /** {@code kind} is a fixed name for programs. {@code text} gives the consequence, and says what to do. */
    private static Document warning(String kind, String title, String text) {
        return new Document().with("Kind", kind).with("Title", title).with("Text", text);
    }
}
