package apidrive.legacy.dtfc;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import apidrive.cluster.transport.PeerAddress;
import apidrive.cluster.transport.PeerFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The URLs of dtfc servers, one in each line of a file. Blank lines and the URL of this node are ignored. The file is
 * read again when it changes. Thread-safe.
 */
public final class PeerList {
    private static final Logger LOG = LoggerFactory.getLogger(PeerList.class);
    private static final long MAX_BYTES = 1L << 20;

    /** The URLs in the file, with its modification time and size for detecting changes. */
    private record Snapshot(FileTime changedAt, long size, List<URI> peers) {
        private static final Snapshot NOTHING = new Snapshot(FileTime.fromMillis(0), -1, List.of());
    }

    private final Optional<Path> file;
    private final URI ownUrl;
    private final PeerAddress addresses;
    private Snapshot last = Snapshot.NOTHING;

    /** {@code ownUrl} is the URL of this node; {@code addresses} decides which addresses it may call. */
    public PeerList(Optional<Path> file, URI ownUrl, PeerAddress addresses) {
        this.file = file;
        this.ownUrl = ownUrl;
        this.addresses = addresses;
    }

    /**
     * Returns the URLs in file order, without trailing slashes. If the file cannot be read, returns the previous list.
     */
    synchronized List<URI> peers() {
        if (file.isPresent()) {
            try {
                FileTime changedAt = Files.getLastModifiedTime(file.get());
                long size = Files.size(file.get());
                if (!changedAt.equals(last.changedAt()) || size != last.size()) {
                    last = new Snapshot(changedAt, size, read(file.get(), size));
                    LOG.info("list of dtfc peers read file={} peers={}", file.get(), last.peers().size());
                }
            } catch (IOException e) {
                LOG.warn("list of dtfc peers cannot be read file={} cause={}", file.get(), e.toString());
            }
        }
        return last.peers();
    }

    /** Reads the file, even if it has not changed. */
    synchronized void refresh() {
        last = new Snapshot(Snapshot.NOTHING.changedAt(), Snapshot.NOTHING.size(), last.peers());
        peers();
    }

    private List<URI> read(Path path, long size) throws IOException {
        if (size > MAX_BYTES) {
            throw new IOException("the file has more than " + MAX_BYTES + " bytes");
        }
        List<URI> peers = new ArrayList<>();
        for (String line : Files.readAllLines(path)) {
            try {
                if (!line.isBlank()) {
                    peers.add(addresses.parse(line.strip()));
                }
            } catch (PeerFailure refused) {
                LOG.warn("wrong URL in the list of dtfc peers file={} cause={}", path, refused.getMessage());
            }
        }
        peers.removeIf(peer -> peer.equals(ownUrl) || peer.toString().startsWith(ownUrl + "/"));
        return peers.stream().distinct().toList();
    }
}
