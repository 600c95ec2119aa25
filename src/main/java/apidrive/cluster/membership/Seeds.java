package apidrive.cluster.membership;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.cluster.transport.PeerAddress;
import apidrive.cluster.transport.PeerFailure;
import apidrive.common.net.SeedFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The URLs through which this node joins. They come from the settings and from a file that may change at run time. */
final class Seeds {
    private static final Logger LOG = LoggerFactory.getLogger(Seeds.class);
    private static final long MAX_BYTES = 16L << 20;

    private final List<URI> fixed;
    private final Optional<Path> file;
    private final PeerAddress addresses;
    private String text = "";
    private List<URI> fromFile = List.of();

    Seeds(List<URI> fixed, Optional<Path> file, PeerAddress addresses) {
        this.fixed = fixed;
        this.file = file;
        this.addresses = addresses;
    }

    /** Reloads the file; returns true if it changed. If it cannot be read, the previous URLs remain. */
    boolean refresh() {
        if (file.isEmpty()) {
            return false;
        }
        try {
            boolean isReadable = Files.exists(file.get()) && Files.size(file.get()) <= MAX_BYTES;
            String current = isReadable ? Files.readString(file.get()) : text;
            if (current.equals(text)) {
                return false;
            }
            text = current;
        } catch (IOException e) {
            LOG.warn("join file cannot be read file={} cause={}", file.get(), e.toString());
            return false;
        }
        SeedFile parsed = SeedFile.parse(text);
        parsed.errors().forEach(error -> LOG.warn("join file={} {}", file.get(), error));
        List<URI> urls = new ArrayList<>();
        for (String url : parsed.urls()) {
            try {
                urls.add(addresses.parse(url));
            } catch (PeerFailure refused) {
                LOG.warn("join file={} {}", file.get(), refused.getMessage());
            }
        }
        fromFile = List.copyOf(urls);
        LOG.info("join file read file={} servers={}", file.get(), fromFile.size());
        return true;
    }

    List<URI> urls() {
        return Stream.concat(fixed.stream(), fromFile.stream()).distinct().toList();
    }
}
