package apidrive.common.config;

import static apidrive.common.config.Setting.*;
import static apidrive.common.config.SettingValues.name;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.common.net.Hosts;

/** Reads the settings for a node's own database and for the directory. */
final class DatabaseSettingsReader {
    private static final Pattern JDBC_HOSTS = Pattern.compile("jdbc:postgresql://([^/?]*)");
    private static final Pattern ROLE_NAME = Pattern.compile("[A-Za-z0-9._@-]{1,63}");

    private final SettingValues values;

    DatabaseSettingsReader(SettingValues values) {
        this.values = values;
    }

    Optional<NodeConfig.Jdbc> jdbc() {
        String url = values.text(JDBC_URL);
        if (url.isEmpty()) {
            for (Setting setting : List.of(JDBC_PASSWORD_FILE, JDBC_OWNER, JDBC_OWNER_PASSWORD_FILE)) {
                if (!values.text(setting).isEmpty()) {
                    values.addError(name(setting) + " has no effect without " + name(JDBC_URL));
                }
            }
            return Optional.empty();
        }
        checkUrl(JDBC_URL, JDBC_PASSWORD_FILE);
        NodeConfig.Role runner = new NodeConfig.Role(roleName(JDBC_USER), values.password(JDBC_PASSWORD_FILE));
        NodeConfig.Role owner = values.text(JDBC_OWNER).isEmpty() ? runner
                : new NodeConfig.Role(roleName(JDBC_OWNER), values.password(JDBC_OWNER_PASSWORD_FILE));
        return Optional.of(new NodeConfig.Jdbc(url, runner, owner));
    }

    NodeConfig.Directory directory() {
        Duration restoreWindow = values.duration(RESTORE_WINDOW, Duration.ZERO, Duration.ofDays(366));
        Duration storeRepairDelay = values.duration(STORE_REPAIR_DELAY, Duration.ofSeconds(1), Duration.ofDays(30));
        int pool = (int) values.number(Setting.DIRECTORY_POOL, 2, 200);
        boolean isEmbedded = values.flag(DIRECTORY_EMBEDDED);
        if (values.text(DIRECTORY_JDBC_URL).isEmpty()) {
            return new NodeConfig.Directory(Optional.empty(), isEmbedded, pool, restoreWindow, storeRepairDelay);
        }
        if (isEmbedded) {
            values.addError(name(DIRECTORY_EMBEDDED) + "=true conflicts with " + name(DIRECTORY_JDBC_URL)
                    + ": remove one");
        }
        checkUrl(DIRECTORY_JDBC_URL, DIRECTORY_JDBC_PASSWORD_FILE);
        values.rejectIfOpen(DIRECTORY_JDBC_URL, true, "shares no files and folders");
        NodeConfig.Role role = new NodeConfig.Role(roleName(DIRECTORY_JDBC_USER),
                values.password(DIRECTORY_JDBC_PASSWORD_FILE));
        NodeConfig.Role owner = values.text(Setting.DIRECTORY_JDBC_OWNER).isEmpty() ? role
                : new NodeConfig.Role(roleName(Setting.DIRECTORY_JDBC_OWNER),
                        values.password(Setting.DIRECTORY_JDBC_OWNER_PASSWORD_FILE));
        return new NodeConfig.Directory(
                Optional.of(new NodeConfig.Jdbc(values.text(DIRECTORY_JDBC_URL), role, owner)),
                false, pool, restoreWindow, storeRepairDelay);
    }

    private void checkUrl(Setting url, Setting passwordFile) {
        if (!values.text(url).startsWith("jdbc:postgresql:")) {
            values.reject(url, "must start with jdbc:postgresql:", null);
        } else if (values.text(url).contains("password=")) {
            values.addError(name(url) + " must not contain a password: put it in the file named by "
                    + name(passwordFile));
        } else if (!hasCanonicalHosts(values.text(url))) {
            values.addError(name(url) + ": " + Hosts.RULE);
        }
    }

    private static boolean hasCanonicalHosts(String jdbcUrl) {
        Matcher hosts = JDBC_HOSTS.matcher(jdbcUrl);
        return !hosts.lookingAt() || Stream.of(hosts.group(1).split(","))
                .allMatch(hostAndPort -> Hosts.isCanonical(hostAndPort.replaceFirst(":\\d+$", "")));
    }

    private String roleName(Setting setting) {
        return ROLE_NAME.matcher(values.text(setting)).matches() ? values.text(setting)
                : values.reject(setting, "must be a role name of letters, digits and . _ @ -", "");
    }
}
