package apidrive.piece;

import static apidrive.directory.features.store.Location.MEMBERS;
import static apidrive.piece.SpaceWithStores.RESTORE_WINDOW;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import apidrive.directory.features.store.Layout;
import apidrive.directory.features.store.StoragePolicy;
import apidrive.directory.files.version.FileVersion;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ada moves a file that is coded into her three stores to Bob, whose space has no store at first. */
class SharedPiecesIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Layout TWO_PLUS_ONE = new Layout(MEMBERS, 2, 1);
    private static final byte[] DATA = "the bytes of the file".repeat(50).getBytes(UTF_8);

    private final SpaceWithStores space = new SpaceWithStores(3);
    private final List<FaultyStore> ofAda = List.copyOf(space.stores);
    private FileVersion file;

    @BeforeEach
    void writePieces() {
        space.addSpace("bob", UUID.randomUUID());
        space.setPolicy(TWO_PLUS_ONE);
        file = space.put("file", DATA);
        space.pass(MINUTE);
    }

    @AfterEach
    void close() {
        space.close();
    }

    @Test
    void pieces_stay_until_the_source_and_then_the_target_are_emptied() {
        assertKeptUntilBothAreEmpty("ada", "bob");
    }

    @Test
    void pieces_stay_until_the_target_and_then_the_source_are_emptied() {
        assertKeptUntilBothAreEmpty("bob", "ada");
    }

    @Test
    void the_pieces_move_to_the_stores_of_the_target() {
        space.releaseChunks();
        giveBobStores();

        space.move("file", "ada", "bob");
        space.pass(MINUTE);
        passWindow();

        assertThat(read("ada")).isEqualTo(DATA);
        ofAda.forEach(store -> store.isOff = true);
        assertThat(read("bob")).isEqualTo(DATA);
    }

    @Test
    void the_stores_of_a_deleted_source_keep_the_pieces_until_servers_have_them() {
        space.releaseChunks();
        space.move("file", "ada", "bob");

        space.empty("ada");
        space.deleteSpace("ada");
        passWindow();
        assertThat(read("bob")).isEqualTo(DATA);

        ofAda.forEach(_ -> space.addServer());
        passWindow();
        passWindow();
        assertThat(ofAda).allMatch(store -> store.keys().isEmpty());
        assertThat(read("bob")).isEqualTo(DATA);
    }

    @Test
    void a_move_there_and_back_keeps_the_pieces() {
        space.releaseChunks();
        space.move("file", "ada", "bob");
        space.move("file", "bob", "ada");

        space.empty("bob");
        passWindow();

        assertThat(read("ada")).isEqualTo(DATA);
        assertThat(space.keys()).hasSize(3);
    }

    @Test
    void chunks_stay_while_the_target_needs_them() {
        space.move("file", "ada", "bob");

        passWindow();
        assertThat(space.isReleased(file)).isFalse();
        giveBobStores();
        space.pass(MINUTE);
        passWindow();

        assertThat(space.isReleased(file)).isTrue();
    }

    @Test
    void chunks_stay_for_the_restore_window_after_the_target_has_deleted_them() {
        space.move("file", "ada", "bob");
        space.pass(RESTORE_WINDOW.minus(MINUTE));

        space.empty("bob");
        space.pass(RESTORE_WINDOW.minus(MINUTE));
        assertThat(space.isReleased(file)).isFalse();
        space.pass(MINUTE);

        assertThat(space.isReleased(file)).isTrue();
    }

    @Test
    void a_store_lists_as_many_pieces_as_the_directory_expects() {
        space.releaseChunks();
        space.move("file", "ada", "bob");

        assertThat(space.intactPieces(ofAda.get(0))).isOne();
    }

    private void assertKeptUntilBothAreEmpty(String first, String second) {
        space.releaseChunks();
        space.move("file", "ada", "bob");

        space.empty(first);
        passWindow();
        assertThat(read(second)).isEqualTo(DATA);
        assertThat(space.keys()).hasSize(3);

        space.empty(second);
        passWindow();
        assertThat(space.keys()).isEmpty();
    }

    private void giveBobStores() {
        ofAda.forEach(_ -> space.addStore("bob"));
        space.setPolicy("bob", new StoragePolicy(TWO_PLUS_ONE, 0, Duration.ZERO));
    }

    private void passWindow() {
        space.pass(RESTORE_WINDOW);
        space.pass(MINUTE);
    }

    private byte[] read(String name) {
        return space.read(name, file, 0, DATA.length);
    }
}
