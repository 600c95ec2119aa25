package apidrive.common.config;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import apidrive.common.name.UserHome;

/**
 * The text of every setting and where it came from. Unknown keys and unreadable files are collected as errors. Other
 * programs write to the environment too, so an unknown variable is an error only if it resembles a setting.
 */
public final class Settings {
    /** The source of a value, highest precedence first. */
    public enum Origin { OPTION, ENVIRONMENT, FILE, DEFAULT }

    /** One setting's text, never null, trimmed. */
    public record Value(String text, Origin origin) {
    }

    private static final String FILE_IN_DATA = "apidrive.properties";
    private static final String JOINED_FILE = "joined.properties";
    private static final int HIFADHI_CACHE_PERCENT = 40;  // of the heap
    private static final Map<String, Setting> HIFADHI_VARIABLES = Map.of("SHARD_KEY", Setting.HIFADHI_SHARD_KEY,
            "INSTANCE_NAME", Setting.HIFADHI_INSTANCE_NAME, "GOSSIP_INSTANCE", Setting.HIFADHI_GOSSIP_INSTANCE,
            "CACHE_LIMIT", Setting.HIFADHI_CACHE_LIMIT, "PASSWORD", Setting.HIFADHI_PASSWORD,
            "HOST_PORT", Setting.PORT);
    private static final List<List<Setting>> CLOUDSTRYPE_VARIABLES = List.of(
            List.of(Setting.DROPBOX_CLIENT_ID, Setting.DROPBOX_CLIENT_SECRET),
            List.of(Setting.ONEDRIVE_CLIENT_ID, Setting.ONEDRIVE_CLIENT_SECRET),
            List.of(Setting.GOOGLE_CLIENT_ID, Setting.GOOGLE_CLIENT_SECRET),
            List.of(Setting.BOX_CLIENT_ID, Setting.BOX_CLIENT_SECRET));

    private final Map<Setting, Value> values = new EnumMap<>(Setting.class);
    private final List<String> errors = new ArrayList<>();
    private final Set<String> ignoredVariables = new TreeSet<>();
    private final Set<RemovedSetting> removed = EnumSet.noneOf(RemovedSetting.class);
    private final Set<Setting> joined = EnumSet.noneOf(Setting.class);  // those that the joined file has set
    private boolean hasHifadhiDefaults;

    private Settings() {
        for (Setting setting : Setting.values()) {
            values.put(setting, new Value(setting.defaultValue(), Origin.DEFAULT));
        }
    }

    /** Returns the names of all current and removed settings. */
    public static List<SettingName> names() {
        return Stream.<SettingName>concat(Stream.of(Setting.values()), Stream.of(RemovedSetting.values())).toList();
    }

    /** Reads the system properties and environment of this process, and the properties file that they name. */
    public static Settings ofProcess() {
        return of(System.getProperties(), System.getenv());
    }

    /** Reads the given system properties and environment, and the properties file that they name. */
    public static Settings of(Properties systemProperties, Map<String, String> environment) {
        Settings settings = new Settings();
        settings.readHifadhiVariables(environment);
        settings.readCloudstrypeVariables(environment);
        environment.forEach(settings::readVariable);
        systemProperties.stringPropertyNames()
                .forEach(name -> settings.readProperty(name, systemProperties.getProperty(name)));
        boolean isNamed = !settings.text(Setting.CONFIG).isEmpty();
        settings.readFile(isNamed ? path(settings.text(Setting.CONFIG))
                : path(settings.text(Setting.DATA)).resolve(FILE_IN_DATA), isNamed);
        settings.readFile(settings.joinedFile(), false);
        return settings;
    }

    /** The properties file that a node writes when it joins with a token. All other sources override it. */
    public Path joinedFile() {
        return path(text(Setting.DATA)).resolve(JOINED_FILE);
    }

    /** Returns these settings with the values that {@link #joinedFile} has now. */
    public Settings withJoinedFile() {
        Settings copy = new Settings();
        values.forEach((setting, value) -> copy.values.put(setting,
                joined.contains(setting) ? new Value(setting.defaultValue(), Origin.DEFAULT) : value));
        copy.hasHifadhiDefaults = hasHifadhiDefaults;
        copy.readFile(joinedFile(), false);
        return copy;
    }

    /** Returns the first valid token in the JOIN setting. */
    public Optional<JoinToken> joinToken() {
        return Stream.of(text(Setting.JOIN).split(",")).flatMap(text -> JoinToken.parse(text.strip()).stream())
                .findFirst();
    }

    public Value value(Setting setting) {
        return values.get(setting);
    }

    public String text(Setting setting) {
        return values.get(setting).text();
    }

    /** Returns the text of a setting without its secrets. */
    public String redactedText(Setting setting) {
        return setting.isSecret() && !text(setting).isEmpty() ? "(secret)" : JoinToken.redact(text(setting));
    }

    /** Whether the variable SHARD_KEY has changed the defaults to those of Hifadhi. */
    public boolean hasHifadhiDefaults() {
        return hasHifadhiDefaults;
    }

    /** Returns the names of the variables that begin with APIDRIVE_, but neither are nor resemble a setting. */
    public List<String> ignoredVariables() {
        return List.copyOf(ignoredVariables);
    }

    /** Returns the removed settings that any source still sets. */
    public List<RemovedSetting> removedSettings() {
        return List.copyOf(removed);
    }

    /** Returns messages for the operator about unknown keys and unreadable files. */
    List<String> errors() {
        return errors;
    }

    /** Other programs also use names such as PASSWORD, so Hifadhi's variables count only together with SHARD_KEY. */
    private void readHifadhiVariables(Map<String, String> environment) {
        if (!environment.getOrDefault("SHARD_KEY", "").isBlank()) {
            hasHifadhiDefaults = true;
            put(Setting.HIFADHI_HOME_PAGE, "true", Origin.DEFAULT);
            put(Setting.CACHE_BYTES, Long.toString(Runtime.getRuntime().maxMemory() / 100 * HIFADHI_CACHE_PERCENT),
                    Origin.DEFAULT);
            HIFADHI_VARIABLES.forEach((name, setting) -> Optional.ofNullable(environment.get(name))
                    .ifPresent(text -> put(setting, text, Origin.ENVIRONMENT)));
        }
    }

    /** Cloudstrype's variables have no prefix. Other programs may set one of them, so they count only in pairs. */
    private void readCloudstrypeVariables(Map<String, String> environment) {
        for (List<Setting> pair : CLOUDSTRYPE_VARIABLES) {
            if (pair.stream().map(Setting::name).allMatch(environment::containsKey)) {
                pair.forEach(setting -> put(setting, environment.get(setting.name()), Origin.ENVIRONMENT));
            }
        }
    }

    private void readVariable(String key, String text) {
        if (!key.startsWith(SettingName.ENVIRONMENT_PREFIX) || key.equals(ForeignVariables.OF_CLIENT)) {
            return;
        }
        if (ForeignVariables.isServiceAddress(key, text)) {
            ignoredVariables.add(key);
            return;
        }
        readKey(key, SettingName::environmentKey, setting -> put(setting, text, Origin.ENVIRONMENT),
                () -> readUnknownVariable(key));
    }

    private void readUnknownVariable(String key) {
        ForeignVariables.nearMiss(key).ifPresentOrElse(
                meant -> errors.add(key + " in the environment is not a setting of API Drive; did you mean "
                        + meant.environmentKey() + "?"),
                () -> ignoredVariables.add(key));
    }

    private void readProperty(String key, String text) {
        if (key.startsWith(SettingName.PROPERTY_PREFIX)) {
            readKey(key, SettingName::systemProperty, setting -> put(setting, text, Origin.OPTION),
                    () -> errors.add("system property " + key + " is not a setting of API Drive"));
        }
    }

    private void readFile(Path file, boolean isRequired) {
        if (!isRequired && !Files.exists(file)) {
            return;
        }
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        } catch (IOException | IllegalArgumentException e) {
            errors.add("cannot read the properties file " + file + ": " + e);
            return;
        }
        for (String key : properties.stringPropertyNames()) {
            readKey(key, SettingName::key, setting -> putIfUnset(setting, properties.getProperty(key), file),
                    () -> errors.add(key + " in " + file + " is not a setting of API Drive" + suggestion(key)));
        }
    }

    /** Finds the setting that has {@code key} in this spelling. A removed setting is only noted, for the warning. */
    private void readKey(String key, Function<SettingName, String> spelling, Consumer<Setting> ifCurrent,
            Runnable ifUnknown) {
        SettingName name = names().stream().filter(known -> spelling.apply(known).equals(key))
                .findFirst().orElse(null);
        switch (name) {
            case Setting setting -> ifCurrent.accept(setting);
            case RemovedSetting setting -> removed.add(setting);
            case null, default -> ifUnknown.run();
        }
    }

    /** Also finds the key of a file that was written like an environment variable. */
    private static String suggestion(String key) {
        return ForeignVariables.nearMiss(key).or(() -> ForeignVariables.nearMiss(SettingName.ENVIRONMENT_PREFIX + key))
                .map(meant -> "; did you mean " + meant.key() + "?").orElse("");
    }

    private void putIfUnset(Setting setting, String text, Path file) {
        if (values.get(setting).origin() == Origin.DEFAULT) {
            put(setting, text, Origin.FILE);
            if (file.endsWith(JOINED_FILE)) {
                joined.add(setting);
            }
        }
    }

    private void put(Setting setting, String text, Origin origin) {
        values.put(setting, new Value(text.trim(), origin));
    }

    /** The path that {@code text} names; a leading {@code ~/} stands for the user's home. */
    static Path path(String text) {
        return text.equals("~") || text.startsWith("~/")
                ? Path.of(UserHome.path() + text.substring(1))
                : Path.of(text);
    }
}
