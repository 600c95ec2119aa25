package apidrive.common.language;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the messages in the scripts, the pages and the Java code. */
final class SourceMessages {
    private static final List<Path> ROOTS = List.of(Path.of("webapp"), Path.of("src/main"));
    /** These translate the messages of others. */
    private static final List<String> TRANSLATORS = List.of("language.js", "Site.java");
    private static final String SCRIPT_LITERAL = "'((?:[^'\\\\\\n]|\\\\.)*+)'";
    private static final String JAVA_LITERAL = "\"((?:[^\"\\\\\\n]|\\\\.)*+)\"";
    private static final Pattern IN_PAGE = Pattern.compile("\\{\\{(.+?)}}(?!})");

    /** The messages, in the order of the catalogues. */
    final SortedSet<String> messages = new TreeSet<>();
    /** The files with a call whose message is not a literal. */
    final List<Path> withComputedMessage = new ArrayList<>();

    SourceMessages() throws IOException {
        for (Path root : ROOTS) {
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.toList()) {
                    read(file);
                }
            }
        }
    }

    private void read(Path file) throws IOException {
        String name = file.getFileName().toString();
        if (name.endsWith(".js")) {
            readCalls(file, "(?<![\\w.])(?:\\.\\.\\.)?(?:t|rich)", SCRIPT_LITERAL);
        } else if (name.endsWith(".java")) {
            readCalls(file, "(?<!InvalidField)\\.translate", JAVA_LITERAL);
        } else if (name.endsWith(".html")) {
            IN_PAGE.matcher(Files.readString(file)).results().forEach(field -> messages.add(field.group(1)));
        }
    }

    /** The first argument of each call must be a literal, or a sum of literals. */
    private void readCalls(Path file, String function, String literal) throws IOException {
        String sum = literal + "(?:\\s*\\+\\s*" + literal + ")*";
        Matcher call = Pattern.compile(function + "\\(\\s*(?:(" + sum + ")\\s*[,)])?").matcher(Files.readString(file));
        while (call.find()) {
            if (call.group(1) != null) {
                messages.add(Pattern.compile(literal).matcher(call.group(1)).results()
                        .map(part -> part.group(1).translateEscapes()).collect(joining()));
            } else if (!TRANSLATORS.contains(file.getFileName().toString())) {
                withComputedMessage.add(file);
            }
        }
    }
}
