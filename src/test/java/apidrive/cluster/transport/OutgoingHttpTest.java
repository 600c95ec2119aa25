package apidrive.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;

import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.junit.jupiter.api.Test;

class OutgoingHttpTest {
    @Test
    void forgets_hosts_to_which_it_has_no_connection() throws IOException {
        PoolingHttpClientConnectionManager pool =
                OutgoingHttp.connections(2).setDnsResolver(OutgoingHttp.checked(host -> {
                    throw new IllegalStateException("not allowed");
                })).build();

        try (CloseableHttpClient client = OutgoingHttp.client(pool).build()) {
            for (int i = 0; i < 10; i++) {
                HttpGet request = new HttpGet("http://host" + i + ".invalid/");
                assertThatIllegalStateException().isThrownBy(() -> client.execute(request, answer -> answer));
            }

            assertThat(pool.getRoutes()).hasSize(1);
        }
    }
}
