package apidrive.common.config;

import static apidrive.common.config.Setting.OPEN_NETWORK;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.net.Hosts;
import apidrive.common.wire.Durations;

/**
 * Parses single settings into numbers, durations, paths and the like. An invalid setting adds an error and gives a
 * placeholder, so that the caller can go on and find all errors.
 */
final class SettingValues {
    static final String HTTP_URL_RULE =
            "must be an http or https URL with a valid host and no user, query or fragment";
    static final int MAX_PORT = 65_535;
    static final int MAX_COPIES = 8;
    static final int MAX_TRANSFERS = 10_000;
    private static final Pattern SIZE = Pattern.compile("(\\d{1,15}) *(KiB|MiB|GiB|TiB)?");
    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9._-]{1,64}");
    private static final int PASSWORD_FILE_MAX_BYTES = 4_096;

    private final Settings settings;
    private final List<String> errors;

    SettingValues(Settings settings) {
        this.settings = settings;
        this.errors = new ArrayList<>(settings.errors());
    }

    String text(Setting setting) {
        return settings.text(setting);
    }

    void addError(String error) {
        errors.add(error);
    }

    /** Adds an error if {@code setting} is set, but {@code needed} is not. */
    void requireTogether(Setting setting, Setting needed) {
        if (!text(setting).isEmpty() && text(needed).isEmpty()) {
            addError(name(setting) + " needs " + name(needed));
        }
    }

    /** Throws a {@link ConfigException} that lists all errors, if there are any. */
    void requireValid() {
        if (!errors.isEmpty()) {
            throw new ConfigException(errors);
        }
    }

    long number(Setting setting, long min, long max) {
        try {
            long number = Long.parseLong(text(setting));
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException _) {
            // reported below, with the range
        }
        return reject(setting, "must be a whole number from " + min + " to " + max, 0L);
    }

    long size(Setting setting, long min, long max) {
        int errorsBefore = errors.size();
        long size = size(setting, max);
        if (size < min && errors.size() == errorsBefore) {
            return reject(setting, "must be at least " + min + " bytes", min);
        }
        return size;
    }

    long size(Setting setting, long max) {
        Matcher matcher = SIZE.matcher(text(setting));
        if (matcher.matches()) {
            int shift = matcher.group(2) == null ? 0 : switch (matcher.group(2)) {
                case "KiB" -> 10;
                case "MiB" -> 20;
                case "GiB" -> 30;
                default -> 40;
            };
            long number = Long.parseLong(matcher.group(1));
            if (number <= max >> shift) {
                return number << shift;
            }
        }
        return reject(setting, "must be a whole number with KiB, MiB, GiB or TiB, up to " + max + " bytes", 0L);
    }

    Duration duration(Setting setting, Duration min, Duration max) {
        return Durations.parse(text(setting))
                .filter(duration -> duration.compareTo(min) >= 0 && duration.compareTo(max) <= 0)
                .orElseGet(() -> reject(setting, "must be a duration from " + Durations.text(min) + " to "
                        + Durations.text(max) + ", with one of the units ms, s, m, h, d and w", Duration.ZERO));
    }

    boolean flag(Setting setting) {
        return switch (text(setting)) {
            case "true" -> true;
            case "false" -> false;
            default -> reject(setting, "must be true or false", false);
        };
    }

    String label(Setting setting) {
        return LABEL.matcher(text(setting)).matches() ? text(setting)
                : reject(setting, "must be 1 to 64 letters, digits, dots, underscores or hyphens", "");
    }

    List<String> list(Setting setting) {
        return Arrays.stream(text(setting).split(",")).map(String::strip)
                .filter(text -> !text.isEmpty()).toList();
    }

    Optional<Path> path(Setting setting) {
        try {
            if (!text(setting).isEmpty()) {
                return Optional.of(Settings.path(text(setting)));
            }
        } catch (InvalidPathException _) {
            // reported below
        }
        return reject(setting, "must be a path", Optional.empty());
    }

    Optional<Path> optionalPath(Setting setting) {
        return text(setting).isEmpty() ? Optional.empty() : path(setting);
    }

    Optional<Integer> optionalPort(Setting setting) {
        return text(setting).isEmpty() ? Optional.empty() : Optional.of((int) number(setting, 1, MAX_PORT));
    }

    Optional<String> optionalText(Setting setting, Predicate<String> isValid, String rule) {
        Optional<String> text = Optional.of(text(setting)).filter(value -> !value.isEmpty());
        return text.isEmpty() || isValid.test(text.get()) ? text : reject(setting, rule, Optional.empty());
    }

    String password(Setting setting) {
        if (text(setting).isEmpty()) {
            return "";
        }
        Optional<Path> file = path(setting);
        try {
            if (file.isPresent() && Files.size(file.get()) <= PASSWORD_FILE_MAX_BYTES) {
                return Files.readString(file.get()).strip();
            }
        } catch (IOException e) {
            return reject(setting, "names a file that cannot be read (" + e.getClass().getSimpleName() + ")", "");
        }
        return reject(setting, "names a file of more than " + PASSWORD_FILE_MAX_BYTES + " bytes", "");
    }

    <T> T reject(Setting setting, String rule, T fallback) {
        addError(name(setting) + " " + rule + "; it is '" + settings.redactedText(setting) + "'");
        return fallback;
    }

    void rejectIfOpen(Setting setting, boolean isSet, String reason) {
        if (isSet && text(OPEN_NETWORK).equals("true")) {
            reject(setting, "conflicts with " + name(OPEN_NETWORK) + "=true: an open network " + reason, null);
        }
    }

    static Optional<URI> httpUrl(String text) {
        try {
            URI url = new URI(text.endsWith("/") ? text.substring(0, text.length() - 1) : text);
            boolean isHttp = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
            boolean hasExtras = url.getQuery() != null || url.getFragment() != null || url.getUserInfo() != null;
            boolean isValid = isHttp && Hosts.isCanonical(url) && !hasExtras;
            return isValid ? Optional.of(url) : Optional.empty();
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    static String name(Setting setting) {
        return setting.environmentKey();
    }
}
