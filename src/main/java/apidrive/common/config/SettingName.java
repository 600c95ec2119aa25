package apidrive.common.config;

import apidrive.common.text.LowerCase;

/**
 * The name of a current or removed setting. It has three spellings: {@code APIDRIVE_JDBC_URL} in the environment,
 * {@code jdbc-url} in the properties file and as the command option {@code --jdbc-url}, and {@code apidrive.jdbc-url}
 * as a system property.
 */
public interface SettingName {
    String ENVIRONMENT_PREFIX = "APIDRIVE_";
    String PROPERTY_PREFIX = "apidrive.";

    /** The name in upper case and without a prefix, such as {@code JDBC_URL}. */
    String name();

    /** The name in a properties file and, after {@code --}, on the command line. */
    default String key() {
        return LowerCase.of(name()).replace('_', '-');
    }

    default String environmentKey() {
        return ENVIRONMENT_PREFIX + name();
    }

    default String systemProperty() {
        return PROPERTY_PREFIX + key();
    }
}
