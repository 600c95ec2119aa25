package apidrive.app.launch;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import apidrive.common.name.ShellWord;

/** The messages that a demo prints. */
final class DemoMessages {
    private static final String ROW = "%-5s %-8s %-8s %-24s %s%n";
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");
    private static final int SIGNALLED = 128;  // higher exit codes are 128 plus a signal number

    private DemoMessages() {
    }

    /** Prints the table of nodes and how to sign in, and invites the user to kill {@code victim}. */
    static void greet(PrintWriter out, DemoPlan plan, List<DemoNode> nodes, Optional<DemoNode> victim)
            throws IOException {
        List<String> links = nodes.stream().map(DemoNode::adminLink).toList();
        out.println();
        out.printf(ROW, "NODE", "PID", "ZONE", "PAGE", "ADMINISTRATION (opens once, within 24 hours)");
        for (int i = 0; i < links.size(); i++) {
            DemoNode node = nodes.get(i);
            out.printf(ROW, node.number(), node.pid(), node.zone(), node.url() + "/", links.get(i));
        }
        if (Files.exists(plan.passwordFile())) {
            out.printf("%nA small company uses this drive. Sign in at %s/account/%n"
                    + "  Name:     mara (the administrator), jonas, priya or tom%n  Password: %s%n",
                    nodes.get(0).url(), Files.readString(plan.passwordFile()).strip());
        }
        out.printf("%nThe drive has some public files. To add one, drop it on a page, or run in another terminal:%n"
                + "  java -jar %s cp FILE drive:@public/ --server %s%n",
                ShellWord.of(plan.war().toString()), nodes.get(0).url());
        victim.ifPresentOrElse(node -> out.printf("%nNow kill any one node, as if its machine were lost. "
                + "Node %d has the primary of the directory:%n  kill -9 %d%n"
                + "After some seconds the others serve all files again, and their admin pages say what happened.%n",
                node.number(), node.pid()),
                () -> out.printf("%nThis drive cannot lose a node %s.%n",
                        plan.survivesLoss() ? "yet; the admin page says why" : "and go on; that takes --nodes 3"));
        out.println("Ctrl-C stops everything; the same command starts it again with the same data.");
    }

    static void printProgress(PrintWriter out, String step) {
        out.println(now() + " " + step);
    }

    static void printExit(PrintWriter out, DemoNode node, int exitCode, boolean isRestarted) {
        out.printf("%s node %d ended (exit code %d%s); its log is %s%n", now(), node.number(), exitCode,
                exitCode > SIGNALLED ? ", signal " + (exitCode - SIGNALLED) : "", node.log());
        if (!isRestarted) {
            out.println("         To start it again, in another terminal: "
                    + node.command().stream().map(ShellWord::of).collect(Collectors.joining(" ")));
        }
    }

    static void printRestart(PrintWriter out, DemoNode node) {
        out.printf("%s node %d was started again, pid %d%n", now(), node.number(), node.pid());
    }

    private static String now() {
        return CLOCK.format(LocalTime.now());
    }
}
