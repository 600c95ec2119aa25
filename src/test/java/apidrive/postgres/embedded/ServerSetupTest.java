package apidrive.postgres.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerSetupTest {
    @Test
    void avoids_a_port_that_is_taken_only_on_loopback(@TempDir Path folder) throws IOException {
        try (ServerSocket otherNode = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            int taken = otherNode.getLocalPort();
            ServerPlan plan = new ServerPlan(folder, folder, 1,
                    Optional.of(new ServerPlan.Exposure("127.0.0.3", List.of(taken, 0), "", "")));

            assertThat(new ServerSetup(plan).choosePort()).isNotEqualTo(taken);
        }
    }
}
