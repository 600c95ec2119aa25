package apidrive.common.net;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.List;
import java.util.stream.Stream;

/**
 * The addresses to which a desktop member should connect, as a node tells them. On the wire they are two lines of
 * ASCII, each with addresses that are separated by spaces. Only addresses with TLS count.
 *
 * @param own    those of the node that tells them
 * @param others those of the other full nodes
 */
public record DesktopAddresses(List<DesktopUrl> own, List<DesktopUrl> others) {

    private static final int MAX_ADDRESSES = 64;  // in each list; a member has a thread for each

    public DesktopAddresses {
        own = withTls(own);
        others = withTls(others);
    }

    /** Skips whatever is not an address. */
    public static DesktopAddresses parse(byte[] data) {
        String[] lines = (new String(data, US_ASCII) + "\n").split("\n", -1);
        return new DesktopAddresses(DesktopUrl.split(lines[0]), DesktopUrl.split(lines[1]));
    }

    public byte[] bytes() {
        return (DesktopUrl.join(own) + "\n" + DesktopUrl.join(others)).getBytes(US_ASCII);
    }

    public List<DesktopUrl> all() {
        return Stream.concat(own.stream(), others.stream()).distinct().toList();
    }

    private static List<DesktopUrl> withTls(List<DesktopUrl> urls) {
        return urls.stream().filter(DesktopUrl::isTls).distinct().limit(MAX_ADDRESSES).toList();
    }
}
