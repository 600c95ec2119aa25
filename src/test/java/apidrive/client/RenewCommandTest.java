package apidrive.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.client.cli.Table;
import apidrive.common.wire.ChunkId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RenewCommandTest {
    private static final int CHUNKS = 2_300;

    @TempDir
    private Path folder;
    private Path manifest;
    private final FakeServer one = FakeServer.start();
    private final FakeServer two = FakeServer.start();

    @BeforeEach
    void write() throws Exception {
        manifest = folder.resolve("film.apidrive");
        write(CHUNKS);
    }

    @AfterEach
    void stop() {
        one.close();
        two.close();
    }

    @Test
    void renews_all_copies_in_batches_of_a_thousand() {
        Cli.Run run = Cli.run("renew", manifest);

        assertThat(run.code()).isZero();
        assertThat(run.out()).contains("4600 copies of 2300 of 2300 chunks renewed",
                Table.time(Instant.parse("2027-01-01T00:00:00Z")));
        assertThat(one.requests).containsExactly("POST batch/renew", "POST batch/renew", "POST batch/renew");
        assertThat(two.requests).hasSize(3);
    }

    @Test
    void reports_missing_copies_and_exits_4_for_lost_chunks() {
        ChunkId lost = one.chunks.keySet().iterator().next();
        one.chunks.remove(lost);

        Cli.Run run = Cli.run("renew", manifest);
        assertThat(run.code()).isZero();
        assertThat(run.out()).contains("4599 copies of 2300 of 2300", "1 copies are missing");
        two.chunks.remove(lost);
        assertThat(Cli.run("renew", manifest).code()).isEqualTo(4);
    }

    @Test
    void retrieves_chunks_if_a_server_cannot_renew() throws Exception {
        write(20);
        two.asOriginal();

        Cli.Run run = Cli.run("renew", manifest);
        assertThat(run.code()).isZero();
        assertThat(run.out()).contains("40 copies of 20 of 20");
        assertThat(two.retrieved).hasSize(20);
    }

    @Test
    void a_dead_server_leaves_the_work_incomplete() {
        two.close();

        Cli.Run run = Cli.run("renew", manifest, "--json");
        assertThat(run.code()).isEqualTo(3);
        assertThat(run.file().number("CopiesRenewed")).hasValue(CHUNKS);
        assertThat(run.file().number("CopiesNotReached")).hasValue(CHUNKS);
    }

    private void write(int count) throws Exception {
        Files.writeString(manifest, "{\"film\":[" + IntStream.range(0, count).mapToObj(order -> {
            byte[] data = Cli.bytes(20, order);
            two.addChunk(data);
            return "{\"Id\":\"" + one.addChunk(data) + "\",\"Order\":" + order + ",\"URL1\":\"" + one.retrieveUrl()
                    + "\",\"URL2\":\"" + two.retrieveUrl() + "\"}";
        }).collect(Collectors.joining(",")) + "]}");
    }
}
