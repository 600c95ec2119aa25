package apidrive.backup.nextcloud.source;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import apidrive.common.text.LowerCase;

/**
 * Reads the array that a PHP file assigns to {@code $CONFIG} outside any block, and runs no code. Values are strings
 * and maps; numbers, {@code true} and {@code false} are strings too. A value that PHP would compute is left out.
 */
final class PhpLiterals {
    private static final Pattern TOKEN = Pattern.compile("""
            /\\*.*?\\*/ | (?://|\\#)[^\\n]*+ | '(?:[^'\\\\]++|\\\\.)*+' | "(?:[^"\\\\]++|\\\\.)*+"
            | => | [-$]?[\\w.]++ | \\S""", Pattern.DOTALL | Pattern.COMMENTS);
    private static final Pattern COMMENT = Pattern.compile("(/\\*|//|#).*", Pattern.DOTALL);
    private static final Pattern NUMBER_OR_BOOLEAN = Pattern.compile("(?i)-?\\d[\\d.]*|true|false");
    /** Double quotes around a text without variables, whose only escapes stand for the escaped character. */
    private static final Pattern PLAIN_DOUBLE_QUOTED = Pattern.compile("\"(?:[^$\\\\]|\\\\[$\"\\\\])*+");
    private static final Set<String> OPENING = Set.of("(", "[", "{");
    private static final Set<String> CLOSING = Set.of(")", "]", "}");
    private static final Set<String> SEPARATORS = Set.of(",", "=>", ";");

    private final Deque<String> tokens = new ArrayDeque<>();

    private PhpLiterals(String php) {
        TOKEN.matcher(php).results().map(MatchResult::group).filter(COMMENT.asMatchPredicate().negate())
                .forEach(tokens::add);
    }

    /** Returns the settings in a file; none if it assigns no array. */
    static Map<String, Object> config(String php) {
        PhpLiterals parser = new PhpLiterals(php);
        while (!parser.tokens.isEmpty()) {
            if (!parser.accept("$CONFIG")) {
                parser.skip();
            } else if (parser.accept("=") && parser.acceptStartOfArray()) {
                return parser.members();
            }
        }
        return Map.of();
    }

    private Map<String, Object> members() {
        Map<String, Object> members = new LinkedHashMap<>();
        for (int index = 0; !isAt(CLOSING); index++) {
            Optional<Object> first = value();
            if (accept("=>")) {
                value().ifPresent(value -> first.ifPresent(key -> members.put(key.toString(), value)));
            } else if (first.isPresent()) {
                members.put(Integer.toString(index), first.get());
            }
            if (!isAt(CLOSING)) {
                tokens.remove();
            }
        }
        tokens.poll();
        return members;
    }

    /** Reads up to the next separator. */
    private Optional<Object> value() {
        Optional<Object> value = acceptStartOfArray() ? Optional.of(members()) : scalar();
        while (!isAt(SEPARATORS) && !isAt(CLOSING)) {
            value = Optional.empty();
            skip();
        }
        return value;
    }

    private Optional<Object> scalar() {
        String token = tokens.isEmpty() ? "" : tokens.peek();
        if (token.length() > 1 && token.startsWith("'")) {
            return Optional.of(unquote(tokens.remove(), "\\\\(['\\\\])"));
        }
        if (token.length() > 1 && PLAIN_DOUBLE_QUOTED.matcher(token).matches()) {
            return Optional.of(unquote(tokens.remove(), "\\\\(.)"));
        }
        return NUMBER_OR_BOOLEAN.matcher(token).matches() ? Optional.of(LowerCase.of(tokens.remove()))
                : Optional.empty();
    }

    private static String unquote(String quoted, String escape) {
        return quoted.substring(1, quoted.length() - 1).replaceAll(escape, "$1");
    }

    /** Skips a token, or a pair of brackets with all that is between them. */
    private void skip() {
        if (OPENING.contains(tokens.remove())) {
            while (!isAt(CLOSING)) {
                skip();
            }
            tokens.poll();
        }
    }

    private boolean acceptStartOfArray() {
        return accept("[") || accept("array") && accept("(");
    }

    private boolean accept(String token) {
        boolean isNext = token.equalsIgnoreCase(tokens.peek());
        if (isNext) {
            tokens.remove();
        }
        return isNext;
    }

    /** True at the end of the file too. */
    private boolean isAt(Set<String> wanted) {
        return tokens.isEmpty() || wanted.contains(tokens.peek());
    }
}
