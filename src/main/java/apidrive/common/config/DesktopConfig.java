package apidrive.common.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.net.DesktopUrl;

/**
 * The ports to which desktop members connect.
 *
 * @param host       the address to listen on
 * @param urls       the addresses at which members reach this node; empty for its ports
 * @param publicHost the host of the node's URL; empty if that URL is not set
 */
public record DesktopConfig(String host, Optional<Integer> port, Optional<Integer> tlsPort, List<DesktopUrl> urls,
        Optional<String> publicHost) {
    public boolean hasPort() {
        return port.isPresent() || tlsPort.isPresent();
    }

    /** Returns this node's addresses. {@code requestedHost} is the name by which a client has reached the node. */
    public List<DesktopUrl> urlsFor(String requestedHost) {
        String name = publicHost.orElse(requestedHost);
        return !urls.isEmpty() ? urls : Stream.concat(tlsPort.stream().map(one -> new DesktopUrl(true, name, one)),
                port.stream().map(one -> new DesktopUrl(false, name, one))).toList();
    }
}
