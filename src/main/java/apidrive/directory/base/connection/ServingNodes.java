package apidrive.directory.base.connection;

import static apidrive.common.problem.Problem.STORAGE_NODE;

import java.net.URI;
import java.util.List;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.common.problem.ProblemException;

/** The full nodes to which a storage node refers its clients: the reachable peers that announce a directory. */
public record ServingNodes(ClusterView network) {
    private static final int MAX_LISTED = 20;

    /** Returns the URLs of up to 20 of them, sorted; empty while none answers. */
    public List<String> urls() {
        return network.reachable().stream().filter(node -> network.directoryOf(node).isPresent())
                .flatMap(node -> network.url(node).stream()).limit(MAX_LISTED).map(URI::toString).sorted().toList();
    }

    /** Returns the answer to a request for names. The detail has the list too, for protocols that show only a text. */
    public ProblemException refusal() {
        List<String> urls = urls();
        String advice = urls.isEmpty() ? "No full node answers now; try again later."
                : "Use a full node: " + String.join(" ", urls);
        return STORAGE_NODE.because(DirectoryState.STORAGE_NODE.reason() + " " + advice).withMember("Servers", urls);
    }
}
