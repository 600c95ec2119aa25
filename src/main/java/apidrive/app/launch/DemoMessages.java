package apidrive.app.launch;

import java.io.PrintWriter;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The messages that a demo prints. */
final class DemoMessages {
    private static final String ROW = "%-5s %-8s %-8s %-24s %s%n";
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9._/:=+-]+");
    private static final int SIGNALLED = 128;  // higher exit codes are 128 plus a signal number

    private DemoMessages() {
    }

    /** Prints the table of nodes and some commands to try. */
    static void greet(PrintWriter out, DemoPlan plan, List<DemoNode> nodes) {
        List<String> links = nodes.stream().map(DemoNode::adminLink).toList();
        out.println();
        out.printf(ROW, "NODE", "PID", "ZONE", "PAGE", "ADMINISTRATION (opens once, within 24 hours)");
        for (int i = 0; i < links.size(); i++) {
            DemoNode node = nodes.get(i);
            out.printf(ROW, node.number(), node.pid(), node.zone(), node.url() + "/", links.get(i));
        }
        DemoNode last = nodes.get(nodes.size() - 1);
        String program = "java -jar " + quote(plan.war().toString());
        out.printf("%nTry this in another terminal:%n  %s put FILE --server %s%n", program, nodes.get(0).url());
        if (nodes.size() > 1) {
            out.printf("  kill -9 %d%n", last.pid());
        }
        out.printf("  %s get FILE.apidrive --out back%n", program);
        if (nodes.size() > 1) {
            out.printf("%nThe admin pages of the other nodes show missing copies within seconds. "
                    + "Repair starts %d seconds after a node died.%n",
                    plan.healDelay().toSeconds());
        }
        out.println("Ctrl-C stops everything; the same command starts it again with the same data.");
        out.flush();
    }

    static void printProgress(PrintWriter out, String step) {
        out.println(now() + " " + step);
        out.flush();
    }

    static void printExit(PrintWriter out, DemoNode node, int exitCode, boolean isRestarted) {
        out.printf("%s node %d ended (exit code %d%s); its log is %s%n", now(), node.number(), exitCode,
                exitCode > SIGNALLED ? ", signal " + (exitCode - SIGNALLED) : "", node.log());
        if (!isRestarted) {
            out.println("         To start it again, in another terminal: "
                    + node.command().stream().map(DemoMessages::quote).collect(Collectors.joining(" ")));
        }
        out.flush();
    }

    static void printRestart(PrintWriter out, DemoNode node) {
        out.printf("%s node %d was started again, pid %d%n", now(), node.number(), node.pid());
        out.flush();
    }

    private static String now() {
        return CLOCK.format(LocalTime.now());
    }

    /** Quotes a word for a POSIX shell. */
    private static String quote(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
