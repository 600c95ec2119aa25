package apidrive.client.cli;

import static java.util.Map.entry;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Finds the commands that a user may have meant. picocli suggests every name that shares two letters with the word,
 * such as "slots" for "upload".
 */
public final class Suggestions {
    /** The words that other programs have for a command. */
    private static final Map<String, List<String>> SYNONYMS = Map.ofEntries(
            entry("cp", List.of("upload", "download", "copy", "push", "pull")),
            entry("ls", List.of("list", "dir", "tree", "find")),
            entry("mv", List.of("move", "rename")),
            entry("rm", List.of("delete", "del", "remove", "rmdir")),
            entry("restore", List.of("trash", "undelete", "undo")),
            entry("share", List.of("link", "publish")),
            entry("login", List.of("signin", "sign-in", "auth", "connect", "config", "configure")),
            entry("logout", List.of("signout", "sign-out")),
            entry("spaces", List.of("df", "du", "quota", "groups")),
            entry("serve", List.of("start", "run")));
    private static final int MIN_PREFIX = 3;

    private Suggestions() {
    }

    /** Returns the command that the word is a synonym of, or else those that it misspells or begins; may be empty. */
    public static List<String> of(String typed, Collection<String> commands) {
        String word = typed.toLowerCase(Locale.ROOT);
        List<String> synonyms = commands.stream()
                .filter(command -> SYNONYMS.getOrDefault(command, List.of()).contains(word)).toList();
        return !synonyms.isEmpty() ? synonyms : commands.stream()
                .filter(command -> isTypo(word, command) || word.length() >= MIN_PREFIX && command.startsWith(word))
                .toList();
    }

    /** Whether the words are equal once at most one letter is removed from each, and more than one letter is left. */
    private static boolean isTypo(String word, String command) {
        return shortened(word).stream().filter(rest -> rest.length() > 1).anyMatch(shortened(command)::contains);
    }

    /** The word itself, and the word without each of its letters. */
    private static List<String> shortened(String word) {
        return IntStream.rangeClosed(0, word.length())
                .mapToObj(at -> word.substring(0, at) + word.substring(Math.min(at + 1, word.length()))).toList();
    }
}
