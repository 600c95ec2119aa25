package apidrive.directory.features.access;

/** A text of a policy, in which {@code *} stands for any characters, and {@code ?} for one. */
record Wildcard(String pattern) {
    /** Throws MALFORMED_POLICY for a variable. */
    Wildcard {
        if (pattern.contains("${")) {
            throw PolicyJson.refusal("'" + pattern + "' has a variable; variables are not supported");
        }
    }

    /** Goes back only to the last star. A regular expression could take exponential time. */
    boolean matches(String text) {
        int next = 0;
        int afterStar = -1;
        int starEnd = 0;
        for (int at = 0; at < text.length();) {
            if (pattern.startsWith("*", next)) {
                afterStar = ++next;
                starEnd = at;
            } else if (pattern.startsWith("?", next) || pattern.regionMatches(next, text, at, 1)) {
                at = pattern.charAt(next++) == '?' ? text.offsetByCodePoints(at, 1) : at + 1;
            } else if (afterStar >= 0) {
                next = afterStar;
                at = ++starEnd;
            } else {
                return false;
            }
        }
        return pattern.chars().skip(next).allMatch(rest -> rest == '*');
    }
}
