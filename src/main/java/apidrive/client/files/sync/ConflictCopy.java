package apidrive.client.files.sync;

import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.regex.Pattern;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Report;
import apidrive.client.cli.Table;
import apidrive.common.name.FileName;

/** Names the copy that preserves a change which was made in the target of a sync. */
final class ConflictCopy {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HHmmss");
    private static final Pattern MARK = Pattern.compile(" \\(conflict \\d{4}-\\d\\d-\\d\\d \\d{6}\\)[^/]*$");

    private ConflictCopy() {
    }

    /** Turns {@code a/plan.txt} into {@code a/plan (conflict 2030-01-31 180000).txt}. */
    static String pathFor(String path) {
        int start = path.lastIndexOf('/') + 1;
        return path.substring(0, start)
                + FileName.marked(path.substring(start), " (conflict " + TIME.format(LocalDateTime.now()) + ")");
    }

    static boolean matches(String path) {
        return MARK.matcher(path).find();
    }

    /** Tells the user where the changed version is. This counts as a failure, so the sync deletes nothing. */
    static void report(Report report, Object target, Object copy) {
        report.addFailure(target.toString(), ExitCode.INCOMPLETE,
                "it was changed on both sides; the target's version is kept as "
                + Table.printable(copy.toString()));
    }
}
