package apidrive.client.chunks;

import java.util.stream.IntStream;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Report;
import apidrive.client.cli.Table;
import apidrive.common.wire.Document;

/** The totals of replicating the chunks of one file or one server. */
public final class ReplicationResult {
    private final String name;
    private final int wanted;
    private long chunks;
    private long underReplicated;
    private long copiesMade;
    private long stillLacking;
    private long lost;
    private String lastError = "";

    /** {@code wanted} is the number of copies that each chunk needs. */
    public ReplicationResult(String name, int wanted) {
        this.name = name;
        this.wanted = wanted;
    }

    public void add(Replicator replicator) {
        chunks += replicator.chunks();
        underReplicated += replicator.underReplicated();
        copiesMade += replicator.copiesMade();
        stillLacking += IntStream.range(0, replicator.chunks())
                .filter(order -> replicator.copies(order) < wanted).count();
        lost += IntStream.range(0, replicator.chunks()).filter(order -> replicator.copies(order) == 0).count();
        lastError = replicator.lastError().isEmpty() ? lastError : replicator.lastError();
    }

    public boolean isEmpty() {
        return chunks == 0;
    }

    public void addTo(Report report) {
        String reason = lastError.isEmpty() ? "too few servers are available" : lastError;
        report.addResult(new Document().with("File", name).with("Chunks", chunks).with("Wanted", wanted)
                .with("ChunksUnderReplicated", underReplicated).with("CopiesMade", copiesMade)
                .with("ChunksWithFewerCopies", stillLacking).with("ChunksLost", lost)
                .with("LastError", lastError.isEmpty() ? null : lastError),
                Table.printable(name) + ": " + chunks + " chunks, " + underReplicated + " had fewer than " + wanted
                + " copies, " + copiesMade + " copies were made; " + (chunks - stillLacking) + " have enough now"
                + (stillLacking == 0 ? ""
                        : ", " + stillLacking + " have fewer, " + lost + " of them none: " + reason),
                stillLacking == 0 ? ExitCode.DONE : ExitCode.COPIES_MISSING);
    }
}
