package apidrive.backup.nextcloud.source;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import apidrive.client.cli.Table;

/** What arrives, and each thing that does not arrive as it was. Thread-safe. */
public final class Report {
    private static final Reason OTHER_TREE = new Reason(
            "These people will not have all files at their old paths, so their old app passwords do not arrive: a "
                    + "desktop app would delete what it misses.",
            "Remove the cause in Nextcloud and run the import again, or let them connect their apps to a new folder.");

    private final Map<String, Long> counts = new LinkedHashMap<>();
    private final Set<String> otherTrees = new HashSet<>();
    private final Map<Reason, Set<String>> things = new LinkedHashMap<>();
    private boolean isComplete = true;

    /**
     * The heading of a list of things.
     *
     * @param why      a sentence that says what happens to them, and why
     * @param whatToDo a sentence for the operator
     */
    public record Reason(String why, String whatToDo) {
    }

    /** Adds to the number of things that arrive. {@code what} is a plural, such as "accounts". */
    public synchronized void count(String what, long number) {
        counts.merge(what, number, Long::sum);
    }

    /** Lists a thing under a reason, once. */
    public synchronized void add(Reason reason, String thing) {
        things.computeIfAbsent(reason, _ -> new LinkedHashSet<>()).add(thing);
    }

    /** Lists a person whose tree on the drive differs from the one in Nextcloud. */
    public synchronized void addOtherTree(String uid, String why) {
        otherTrees.add(uid);
        add(OTHER_TREE, uid + ": " + why);
    }

    /** Returns the uids of those people. Their desktop apps would delete files. */
    public synchronized Set<String> otherTrees() {
        return Set.copyOf(otherTrees);
    }

    /** Lists a thing like {@link #add}, which should have arrived, and which another run can bring. */
    public synchronized void fail(Reason reason, String thing) {
        isComplete = false;
        add(reason, thing);
    }

    /** Whether nothing has {@linkplain #fail failed}. */
    public synchronized boolean isComplete() {
        return isComplete;
    }

    /** Prints the counts, and then each reason with all its things. */
    public synchronized void print(Consumer<String> lines) {
        counts.forEach((what, number) -> lines.accept(String.format(Locale.ROOT, "%,12d  %s", number, what)));
        things.forEach((reason, listed) -> {
            lines.accept("");
            lines.accept(reason.why());
            lines.accept(reason.whatToDo());
            listed.forEach(thing -> lines.accept("  - " + Table.printable(thing)));
        });
    }
}
