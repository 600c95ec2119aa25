package apidrive.piece.desktop;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/** One end of a connection, in the notation of the golden trace: hexadecimal digits, and ASCII in single quotes. */
public record Wire(Socket socket) implements AutoCloseable {
    public static final String GUID = "154a7f48-3c11-4ea7-b323-506dc19282b1";
    public static final String HELLO = "154a7f483c114ea7b323506dc19282b1";
    public static final String STAT = "04000000000000000000";
    public static final String STAT_REPLY = "04 01 00000000 10000000 0004000000000000 0000000000000000";
    public static final String PING = "03000000000000000000";
    public static final String PING_REPLY = "03010000000000000000";
    /** The commands and replies that follow STAT and PING, as recorded from Cloudstrype's client with 1 KB. */
    public static final List<List<String>> GOLDEN_TRACE = List.of(
            List.of("01000a00000005000000 'abcdef0123' 'hello'", "01010a00000000000000 'abcdef0123'"),
            List.of("00000a00000000000000 'abcdef0123'", "00010a00000005000000 'abcdef0123' 'hello'"),
            List.of("02000a00000000000000 'abcdef0123'", "02010a00000000000000 'abcdef0123'"),
            List.of("00000a00000000000000 'abcdef0123'", "00020a00000000000000 'abcdef0123'"),
            List.of("010006000000d0070000 'zzzzzz'" + "00".repeat(2000), "01020600000000000000 'zzzzzz'"));
    private static final Pattern TEXT = Pattern.compile("'([^']*)'");

    public static Wire of(Socket socket) throws IOException {
        socket.setTcpNoDelay(true);
        return new Wire(socket);
    }

    static Wire connect(int port) throws IOException {
        return of(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    static byte[] bytes(String notation) {
        return HexFormat.of().parseHex(TEXT.matcher(notation)
                .replaceAll(text -> HexFormat.of().formatHex(text.group(1).getBytes(US_ASCII))).replace(" ", ""));
    }

    public Wire send(String notation) throws IOException {
        socket.getOutputStream().write(bytes(notation));
        return this;
    }

    /** Sends a GUID that is written with hyphens. */
    Wire hello(Object guid) throws IOException {
        return send(guid.toString().replace("-", ""));
    }

    public Wire expect(String notation) throws IOException {
        byte[] expected = bytes(notation);
        assertThat(socket.getInputStream().readNBytes(expected.length)).asHexString()
                .isEqualTo(HexFormat.of().withUpperCase().formatHex(expected));
        return this;
    }

    /** Expects that the node resets the connection without sending another byte. */
    void expectReset() {
        assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(IOException.class);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
