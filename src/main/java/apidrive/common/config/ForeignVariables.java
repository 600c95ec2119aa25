package apidrive.common.config;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.common.text.UpperCase;

/** Tells a misspelled setting from a variable that another program has set with the same prefix. */
final class ForeignVariables {
    /** The command-line client reads it. */
    static final String OF_CLIENT = "APIDRIVE_SECRET_FILE";

    private static final Pattern SERVICE_ADDRESS = Pattern.compile("(tcp|udp|sctp)://.*");
    /** A name of up to this length may have one typing error, and a longer one two: HOME is no misspelled HOST. */
    private static final int SHORT_NAME = 7;

    private ForeignVariables() {
    }

    /**
     * Whether Kubernetes or Docker has set the variable to the address of a service. The service {@code apidrive}
     * gives APIDRIVE_PORT, which is also the name of a setting.
     */
    static boolean isServiceAddress(String key, String text) {
        return key.endsWith("_PORT") && SERVICE_ADDRESS.matcher(text).matches();
    }

    /** Returns the setting that an unknown variable probably means. Case, separators and a missing FILE are free. */
    static Optional<Setting> nearMiss(String key) {
        return Stream.of(Setting.values())
                .filter(setting -> errors(key, setting) <= (setting.name().length() <= SHORT_NAME ? 1 : 2))
                .min(Comparator.comparingInt(setting -> errors(key, setting)));
    }

    private static int errors(String key, Setting setting) {
        String name = letters(setting.environmentKey());
        return name.equals(letters(key) + "FILE") ? 1 : distance(letters(key), name);
    }

    private static String letters(String key) {
        return UpperCase.of(key).replaceAll("[_.-]", "");
    }

    /** Counts the characters that were added, dropped, replaced or swapped (optimal string alignment distance). */
    private static int distance(String a, String b) {
        int[][] costs = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    costs[i][j] = i + j;
                    continue;
                }
                int replaced = costs[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                costs[i][j] = Math.min(replaced, Math.min(costs[i - 1][j], costs[i][j - 1]) + 1);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    costs[i][j] = Math.min(costs[i][j], costs[i - 2][j - 2] + 1);
                }
            }
        }
        return costs[a.length()][b.length()];
    }
}
