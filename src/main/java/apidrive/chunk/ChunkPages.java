package apidrive.chunk;

import java.net.URI;
import java.util.concurrent.atomic.AtomicReference;

import apidrive.common.health.Check;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The health check of the pages of this node's own database. It needs no pass of its own: the scrub reads every chunk.
 * A damaged page does not heal, so it is reported until the node stops. Thread-safe.
 */
public final class ChunkPages {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkPages.class);
    private static final String ADVICE = "Its chunks are read from other servers, if they have copies. Check the "
            + "disk. Then, while all other servers run, replace this one: rename its data folder, or give it an empty "
            + "database, and let it join again. If it has the only copy of the files or of the directory, run "
            + "'apidrive restore-backup' instead. PostgreSQL said: ";

    private final String database;
    private final AtomicReference<String> damage = new AtomicReference<>();

    /** {@code url} is this node's. */
    public ChunkPages(URI url) {
        this.database = "database of chunks on " + url.getAuthority();
    }

    /** Records that a statement has met a damaged page. Logs only the first. */
    public void recordDamage(String cause) {
        if (damage.compareAndSet(null, cause)) {
            LOG.error("{}. {}", check().reason(), check().advice());
        }
    }

    public Check check() {
        return damage.get() == null ? Check.ok("No read has met a damaged page in the " + database)
                : Check.critical("The " + database + " has a damaged page", ADVICE + damage.get());
    }
}
