package apidrive.client.chunks;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PutJournalTest {
    private static final Instant NOON = Instant.parse("2026-11-21T12:00:00Z");

    @ParameterizedTest
    @ValueSource(strings = {"2026-1x-21T12:00:00Z\nhttp://a", "", "\n", "+1000000000-12-31T00:00:00Z\nhttp://b"})
    void starts_again_if_its_timestamp_is_damaged(String header, @TempDir Path folder) throws Exception {
        Path path = Files.writeString(folder.resolve("journal"),
                "apidrive put 1\n\0" + "\0\0\0" + (char) header.length() + header);

        try (PutJournal journal = PutJournal.open(path, List.of("http://a"), 1, NOON)) {
            assertThat(Files.readString(path)).endsWith(NOON + "\nhttp://a");
        }
    }
}
