package apidrive.client.files.sync;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.PatternSyntaxException;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Table;

/** The paths that a sync neither copies nor deletes, on both sides. Paths are relative; folders end in a slash. */
final class Exclusions {
    /** The file with patterns, at the top of the local folder. */
    static final String IGNORE_FILE = ".apidriveignore";
    private static final String BYTE_ORDER_MARK = "\uFEFF";  // some editors of Windows begin a file with it

    private final List<Rule> rules;
    private final Set<String> skipped = new HashSet<>();

    private Exclusions(List<Rule> rules) {
        this.rules = rules;
    }

    /** Combines these patterns with those of the folder's ignore file. Throws {@link CommandFailure} for a bad one. */
    static Exclusions load(Path folder, List<String> patterns) throws IOException {
        List<String> all = new ArrayList<>(patterns);
        Path file = folder.resolve(IGNORE_FILE);
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            new String(Files.readAllBytes(file), UTF_8).replace(BYTE_ORDER_MARK, "").lines().map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#")).forEach(all::add);
        }
        return new Exclusions(all.stream().map(Rule::parse).toList());
    }

    /** Excludes one more file, and a folder of the same name. */
    void add(String file) {
        skipped.add(file);
    }

    /** Whether the path or one of its parent folders is excluded. The top folder never is. */
    boolean contains(String path) {
        if (path.isEmpty()) {
            return false;
        }
        boolean isFolder = path.endsWith("/");
        String bare = isFolder ? path.substring(0, path.length() - 1) : path;
        return skipped.contains(bare) || rules.stream().anyMatch(rule -> rule.matches(bare, isFolder))
                || contains(bare.substring(0, bare.lastIndexOf('/') + 1));
    }

    /** One pattern. Its glob matches whole paths that begin with a slash. */
    private record Rule(PathMatcher glob, boolean isOnlyForFolders) {
        static Rule parse(String pattern) {
            if (pattern.startsWith("!")) {
                throw invalid(pattern, "exceptions with ! are not supported");
            }
            String glob = pattern.replaceFirst("/$", "");
            glob = glob.contains("/") ? glob.replaceFirst("^(\\.?/)?", "/") : "/**/" + glob;
            glob = glob.replace("/**/", "{/,/**/}");  // as in Git, this also matches no folder at all
            try {
                return new Rule(FileSystems.getDefault().getPathMatcher("glob:" + glob), pattern.endsWith("/"));
            } catch (PatternSyntaxException e) {
                throw invalid(pattern, e.getDescription());
            }
        }

        boolean matches(String path, boolean isFolder) {
            try {
                return (isFolder || !isOnlyForFolders) && glob.matches(Path.of("/" + path));
            } catch (InvalidPathException _) {  // a download reports such a name
                return false;
            }
        }

        private static CommandFailure invalid(String pattern, String reason) {
            return new CommandFailure(ExitCode.USAGE, Table.printable("cannot exclude '" + pattern + "': " + reason));
        }
    }
}
