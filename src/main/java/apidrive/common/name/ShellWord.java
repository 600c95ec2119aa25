package apidrive.common.name;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.regex.Pattern;

/** Quotes the words of a command that a person may paste into a POSIX shell. */
public final class ShellWord {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9._/:=+@-]+");

    private ShellWord() {
    }

    /** Returns a {@link Printable} text. Control characters need {@code $'…'} (POSIX.1-2024, bash and zsh). */
    public static String of(String word) {
        if (PLAIN.matcher(word).matches()) {
            return word;
        }
        if (Printable.of(word).equals(word)) {
            return "'" + word.replace("'", "'\\''") + "'";
        }
        StringBuilder quoted = new StringBuilder("$'");
        for (byte one : word.getBytes(UTF_8)) {
            String character = Character.toString(Byte.toUnsignedInt(one));
            quoted.append(PLAIN.matcher(character).matches() ? character : "\\%03o".formatted(one));
        }
        return quoted.append("'").toString();
    }
}
