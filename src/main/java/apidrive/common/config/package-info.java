/**
 * The settings of a node: read once, checked as a whole, never changed while it runs.
 *
 * <p>{@link Setting} lists every key with its default and meaning. The table in the documentation, the options of
 * {@code serve} and the parser all follow this list. {@link Settings} takes each value from the first source that has
 * it: command option or system property, environment, properties file, default. {@link ConfigReader} turns the texts
 * into a typed {@link NodeConfig}, with further readers for databases, protocols and stores; {@link SettingValues}
 * parses each value for them. Unknown or invalid settings prevent the start; all of them are listed at once. A
 * {@link RemovedSetting} gives only a warning.
 *
 * <p>There is no configuration library: describing the keys to one takes more code than parsing them, and operators
 * need precise error messages.
 */
package apidrive.common.config;
