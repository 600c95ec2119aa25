package apidrive.common.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartialFileTest {
    private static final List<URI> URLS = List.of(URI.create("http://a/api/drive/retrieve"));
    private static final List<byte[]> PARTS =
            List.of(new byte[] {1}, new byte[] {2, 2}, new byte[] {}, new byte[] {3, 3, 3});
    private static final byte[] WHOLE = {1, 2, 2, 3, 3, 3};

    @TempDir
    private Path folder;
    private Path target;

    @BeforeEach
    void chooseTarget() {
        target = folder.resolve("out");
    }

    @Test
    void chunks_of_known_sizes_are_written_where_they_belong() throws IOException {
        fill(manifest(true, true));

        assertThat(target).binaryContent().isEqualTo(WHOLE);
        assertThat(folder.toFile().list()).containsExactly("out");
    }

    @Test
    void chunks_of_unknown_sizes_are_joined_at_the_end() throws IOException {
        fill(manifest(false, false));

        assertThat(target).binaryContent().isEqualTo(WHOLE);
        assertThat(folder.toFile().list()).containsExactly("out");
    }

    @Test
    void resuming_reuses_the_chunks_already_written() throws IOException {
        for (Manifest manifest : List.of(manifest(true, true), manifest(false, false))) {
            begin(manifest, 3, 1);

            try (PartialFile resumed = PartialFile.open(manifest, target)) {
                assertThat(resumed.writtenChunks()).isEqualTo(2);
                assertThat(resumed.has(0)).isFalse();
                assertThat(resumed.has(1)).isTrue();
                assertThat(resumed.writtenBytes()).isEqualTo(5);
                resumed.write(0, PARTS.get(0));
                resumed.write(2, PARTS.get(2));
                resumed.finish(false);
            }
            assertThat(target).binaryContent().isEqualTo(WHOLE);
            Files.delete(target);
        }
    }

    @Test
    void a_torn_last_record_is_cut_off_and_the_rest_kept() throws IOException {
        Manifest manifest = manifest(true, true);
        begin(manifest, 0, 1);
        Path journal = folder.resolve("out.part.journal");
        Files.write(journal, new byte[] {0, 0, 0, 3, 0}, StandardOpenOption.APPEND);

        try (PartialFile resumed = PartialFile.open(manifest, target)) {
            assertThat(resumed.writtenChunks()).isEqualTo(2);
            resumed.write(3, PARTS.get(3));
        }
        try (PartialFile third = PartialFile.open(manifest, target)) {
            assertThat(third.writtenChunks()).isEqualTo(3);
        }
    }

    @Test
    void a_corrupt_record_ends_the_journal() throws IOException {
        Manifest manifest = manifest(true, true);
        begin(manifest, 0, 1);
        Path journal = folder.resolve("out.part.journal");
        long whole = Files.size(journal);
        Files.write(journal, new byte[] {0, 0, 0, 2, 0, 0, 0, 0, 0, 0, 0, 0, 9, 9, 9, 9}, StandardOpenOption.APPEND);

        try (PartialFile resumed = PartialFile.open(manifest, target)) {
            assertThat(resumed.has(2)).isFalse();
            assertThat(Files.size(journal)).isEqualTo(whole);
        }
    }

    @Test
    void discards_corrupt_chunks_even_without_a_digest() throws IOException {
        for (Manifest manifest : List.of(manifest(true, true), manifest(false, false))) {
            begin(manifest, 0, 1);
            byte[] part = Files.readAllBytes(folder.resolve("out.part"));
            part[0]++;
            Files.write(folder.resolve("out.part"), part);

            try (PartialFile resumed = PartialFile.open(manifest, target)) {
                assertThat(resumed.has(0)).isFalse();
                assertThat(resumed.has(1)).isTrue();
            }
            Files.delete(folder.resolve("out.part.journal"));
            Files.delete(folder.resolve("out.part"));
        }
    }

    @Test
    void a_second_writer_of_the_same_file_fails() throws IOException {
        Manifest manifest = manifest(true, true);
        try (PartialFile first = PartialFile.open(manifest, target)) {
            assertThatThrownBy(() -> PartialFile.open(manifest, target)).isInstanceOf(IOException.class)
                    .hasMessageContaining("another get");
            assertThat(first.writtenChunks()).isZero();
        }
    }

    @Test
    void replaces_a_concurrently_created_target_only_on_request() throws IOException {
        Manifest manifest = manifest(true, true);
        try (PartialFile file = PartialFile.open(manifest, target)) {
            write(file);
            Files.writeString(target, "mine");
            assertThatThrownBy(() -> file.finish(false)).isInstanceOf(FileAlreadyExistsException.class);
            assertThat(target).hasContent("mine");
            file.finish(true);
        }
        assertThat(target).binaryContent().isEqualTo(WHOLE);
    }

    private static Manifest manifest(boolean sized, boolean derived) {
        ManifestBuilder builder = new ManifestBuilder("x");
        for (int order = 0; order < PARTS.size(); order++) {
            Chunk chunk = Chunk.of(PARTS.get(order));
            builder.add(order, derived ? chunk.id() : new ChunkId(new UUID(0x4000L, order)), URLS,
                    sized ? OptionalInt.of(chunk.size()) : OptionalInt.empty(), Optional.empty());
        }
        return builder.build();
    }

    private void begin(Manifest manifest, int... orders) throws IOException {
        try (PartialFile file = PartialFile.open(manifest, target)) {
            for (int order : orders) {
                file.write(order, PARTS.get(order));
            }
        }
    }

    private void fill(Manifest manifest) throws IOException {
        try (PartialFile file = PartialFile.open(manifest, target)) {
            write(file);
            file.finish(false);
        }
    }

    private static void write(PartialFile file) throws IOException {
        for (int order = PARTS.size() - 1; order >= 0; order--) {
            file.write(order, PARTS.get(order));
        }
    }
}
