package apidrive.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Test;

class PortsTest {
    private static final int RESERVED = 200;
    private static final int OTHERS = 2_000;  // of about 28,000 ports: without reservation, about 14 would collide

    @Test
    void a_reserved_port_is_never_assigned_to_another_socket() throws IOException {
        Set<Integer> reserved = new HashSet<>();
        for (int i = 0; i < RESERVED; i++) {
            reserved.add(Ports.next());
        }
        assertThat(reserved).hasSize(RESERVED);

        List<Socket> others = new ArrayList<>();
        try {
            for (int i = 0; i < OTHERS; i++) {
                Socket other = new Socket();
                others.add(other);
                other.setReuseAddress(true);
                other.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            }
            assertThat(others).extracting(Socket::getLocalPort).doesNotContainAnyElementsOf(reserved);
        } finally {
            for (Socket other : others) {
                other.close();
            }
        }
    }

    @Test
    void a_reserved_port_accepts_connections_only_while_a_server_listens() throws IOException {
        int port = Ports.next();
        for (int i = 0; i < 2; i++) {
            try (ServerSocket server = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                 Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
                assertThat(server.accept().isConnected()).isTrue();
                assertThat(client.getPort()).isEqualTo(port);
            }
            assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port))
                    .isInstanceOf(ConnectException.class);
        }
    }
}
