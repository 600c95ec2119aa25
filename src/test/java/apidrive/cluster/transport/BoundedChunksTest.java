package apidrive.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;

import org.apache.hc.core5.http.io.entity.StringEntity;
import org.junit.jupiter.api.Test;

class BoundedChunksTest {
    private final AtomicLong received = new AtomicLong();
    private final BoundedChunks body = new BoundedChunks(new StringEntity("data"), received::get);
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @Test
    void writes_a_body_whose_connection_has_only_read_ahead() throws IOException {
        received.set(64 << 10);

        body.writeTo(out);

        assertThat(out).hasToString("data");
    }

    @Test
    void refuses_to_write_a_body_that_came_with_a_megabyte_of_extensions() {
        received.set(1 << 20);

        assertThatThrownBy(() -> body.writeTo(out)).hasMessageContaining("chunk extensions");
    }
}
