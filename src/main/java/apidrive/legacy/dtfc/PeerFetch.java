package apidrive.legacy.dtfc;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.CHUNK_UNAVAILABLE;
import static apidrive.common.problem.Problem.DIGEST_MISMATCH;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import apidrive.common.problem.ProblemException;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.servlet.http.HttpServletRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads files that no node has from dtfc servers, and stores them. Clients get a file only after all of its bytes have
 * arrived and match the SHA-512. Only one request at a time loads a file. Thread-safe.
 */
public final class PeerFetch {
    private static final Logger LOG = LoggerFactory.getLogger(PeerFetch.class);
    private static final Duration BACKOFF = Duration.ofSeconds(30);
    private static final long MAX_FAILED_PEERS = 10_000;
    private static final Duration RETRY = Duration.ofMinutes(2);  // as the text of the 503 says

    private final PeerList list;
    private final PeerReader reader;
    private final UploadHandler uploads;
    private final DtfcFiles files;
    private final Set<String> inFlight = ConcurrentHashMap.newKeySet();
    /** Servers that have failed in the last {@link #BACKOFF}. */
    private final Cache<URI, Boolean> failedPeers =
            Caffeine.newBuilder().maximumSize(MAX_FAILED_PEERS).expireAfterWrite(BACKOFF)
            .executor(Runnable::run).build();

    public PeerFetch(PeerList list, PeerReader reader, UploadHandler uploads, DtfcFiles files) {
        this.list = list;
        this.reader = reader;
        this.uploads = uploads;
        this.files = files;
    }

    /**
     * Loads the bytes from a dtfc server, stores them, and returns them; empty if no server has them, or they have a
     * tombstone. They count against the client's quota. Throws BUSY while another request loads them,
     * CHUNK_UNAVAILABLE if a server does not answer, and what a store throws.
     */
    Optional<DtfcFile> load(String sha512, HttpServletRequest request) {
        List<URI> peers = list.peers();
        if (peers.isEmpty() || files.isHidden(sha512)) {
            return Optional.empty();
        }
        if (!inFlight.add(sha512)) {
            throw BUSY.because("another request is loading these bytes", RETRY);
        }
        try {
            Optional<DtfcFile> existing = files.find(sha512, uploads.caller(request));
            return existing.isPresent() ? existing : load(sha512, peers, request);
        } finally {
            inFlight.remove(sha512);
        }
    }

    /** Reads the list of peers again. */
    void refresh() {
        list.refresh();
    }

    private Optional<DtfcFile> load(String sha512, List<URI> peers, HttpServletRequest request) {
        List<URI> unreachable = new ArrayList<>();
        for (URI peer : peers) {
            if (failedPeers.getIfPresent(peer) != null) {
                unreachable.add(peer);
                continue;
            }
            try {
                Optional<DtfcFile> content = load(sha512, peer, request);
                if (content.isPresent()) {
                    return content;
                }
            } catch (IOException e) {
                LOG.info("dtfc server failed url={} cause={}", peer, e.toString());
                failedPeers.put(peer, Boolean.TRUE);
                unreachable.add(peer);
            }
        }
        if (!unreachable.isEmpty()) {
            throw CHUNK_UNAVAILABLE.because("dtfc servers that may have these bytes do not answer", RETRY);
        }
        return Optional.empty();
    }

    private Optional<DtfcFile> load(String sha512, URI peer, HttpServletRequest request) throws IOException {
        Optional<PeerDownload> found = reader.open(peer, sha512);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        try (PeerDownload download = found.get()) {
            DtfcFile content = uploads.storeDownload(sha512, download, request);
            LOG.info("content loaded sha512={} from={} bytes={}", sha512, peer, content.object().size());
            return Optional.of(content);
        } catch (ProblemException e) {
            if (e.problem() != DIGEST_MISMATCH) {
                throw e;
            }
            LOG.warn("dtfc server sent wrong bytes url={} sha512={}", peer, sha512);
            return Optional.empty();
        }
    }
}
