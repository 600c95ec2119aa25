package apidrive.config;

/**
 * The settings for stores in clouds.
 *
 * @param allowsPrivate whether a cloud may have a private address, or use http without TLS
 */
public record CloudConfig(boolean allowsPrivate) {
}
