package apidrive.object.resumable;

import static apidrive.common.problem.Problem.UPLOAD_LOCKED;
import static apidrive.common.problem.Problem.UPLOAD_NOT_FOUND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

import apidrive.cluster.replication.write.WriteConcern;
import apidrive.common.owner.Owner;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Digest;
import apidrive.object.Uploader;
import apidrive.object.write.ObjectChunker;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class UploadTableTest {
    private static final Database.Step NO_CHECK = _ -> { };
    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Label LABEL = Label.of("image/png", "a b.png");

    private final TestDatabase database = TestDatabase.migrated();
    private final UploadTable uploads = new UploadTable(new Database(database.runner()));

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void expired_uploads_are_deleted_oldest_first_and_their_pins_released() {
        for (int i = 0; i < 5; i++) {
            uploads.create(digest(i), pinned(new UUID(i, i), NOON.plusSeconds(i)), NO_CHECK);
        }

        assertThat(uploads.deleteExpired(NOON.plusSeconds(3), 3)).isEqualTo(3);
        assertThat(uploads.deleteExpired(NOON.plusSeconds(3), 3)).isOne();
        assertThat(database.texts("SELECT pin::text FROM directory.pending_release ORDER BY pin"))
                .containsExactly(new UUID(0, 0).toString(), new UUID(1, 1).toString(), new UUID(2, 2).toString(),
                        new UUID(3, 3).toString());
        assertThat(uploads.find(digest(4), NOON.plusSeconds(3))).isNotNull();
    }

    @Test
    void a_full_disk_takes_no_new_upload_and_no_further_bytes() {
        UploadTable.Row row = pinned(new UUID(1, 1), NOON.plus(HOUR));
        uploads.create(digest(1), row, NO_CHECK);
        UploadTable.Claim claim = uploads.claim(digest(1), 0, NOON);
        database.execute("INSERT INTO directory.full_node VALUES (gen_random_uuid(), '', 0)");

        assertThatThrownBy(() -> uploads.create(digest(2), row, NO_CHECK)).hasMessageContaining("is full");
        assertThatThrownBy(() -> uploads.save(claim, row.upload(), row.state(), NO_CHECK))
                .hasMessageContaining("is full");
        assertThatThrownBy(() -> uploads.claim(digest(1), 0, NOON)).hasMessageContaining("is full");
        uploads.delete(digest(1), NOON);
    }

    @Test
    void a_complete_upload_leaves_its_pin_to_the_object() {
        UUID pin = new UUID(4, 4);
        uploads.create(digest(4), pinned(pin, NOON.plusSeconds(20)), NO_CHECK);
        UploadTable.Claim claim = uploads.claim(digest(4), 0, NOON);
        uploads.finish(claim, claim.row().upload(), object(1, LABEL), NOON, _ -> { });

        uploads.delete(digest(4), NOON);
        assertThat(database.texts("SELECT pin::text FROM directory.object_pin")).containsExactly(pin.toString());
        assertThat(database.number("SELECT count(*) FROM directory.pending_release")).isZero();
    }

    @Test
    void a_superseded_claim_cannot_delete_the_upload() {
        uploads.create(digest(6), pinned(new UUID(6, 6), NOON.plusSeconds(20)), NO_CHECK);
        UploadTable.Claim late = uploads.claim(digest(6), 0, NOON);
        UploadTable.Claim next = uploads.claim(digest(6), 0, NOON.plusSeconds(2));

        assertThat(problem(() -> uploads.delete(late, NOON.plusSeconds(3)))).isEqualTo(UPLOAD_LOCKED);
        uploads.delete(next, NOON.plusSeconds(3));
        assertThat(problem(() -> uploads.find(digest(6), NOON.plusSeconds(3)))).isEqualTo(UPLOAD_NOT_FOUND);
    }

    @Test
    void only_the_current_claim_can_write_to_an_upload() {
        uploads.create(digest(1), upload(0, NOON.plus(HOUR)), NO_CHECK);
        UploadTable.Claim first = uploads.claim(digest(1), 0, NOON);
        uploads.requireCurrent(first);

        UploadTable.Claim second = uploads.claim(digest(1), 0, NOON.plusSeconds(30));
        Upload further = upload(7, NOON.plus(HOUR)).upload();
        assertThat(problem(() -> uploads.save(first, further, ObjectChunker.State.EMPTY, NO_CHECK)))
                .isEqualTo(Problem.UPLOAD_LOCKED);
        assertThat(problem(() -> uploads.requireCurrent(first))).isEqualTo(Problem.UPLOAD_LOCKED);
        assertThat(problem(() -> uploads.finish(first, further, object(1, LABEL), NOON, _ -> { })))
                .isEqualTo(Problem.UPLOAD_LOCKED);
        assertThat(database.number("SELECT count(*) FROM directory.object_pin")).as("objects").isZero();
        uploads.release(first);
        uploads.requireCurrent(second);
        uploads.save(second, further, new ObjectChunker.State(new byte[] {1}, new byte[] {2, 3}), NO_CHECK);
        uploads.release(second);

        assertThat(problem(() -> uploads.claim(digest(1), 0, NOON))).isEqualTo(Problem.OFFSET_MISMATCH);
        UploadTable.Row row = uploads.claim(digest(1), 7, NOON).row();
        assertThat(row.state().tree()).containsExactly(1);
        assertThat(row.state().tail()).containsExactly(2, 3);
        assertThat(row.writeConcern()).isEqualTo(new WriteConcern(4, 2));
        assertThat(row.label()).isEqualTo(LABEL);
    }

    private static Problem problem(Runnable action) {
        ProblemException[] thrown = new ProblemException[1];
        assertThatThrownBy(action::run).isInstanceOfSatisfying(ProblemException.class, e -> thrown[0] = e);
        return thrown[0].problem();
    }

    private static UploadTable.Row upload(long received, Instant expiresAt) {
        return new UploadTable.Row(new Upload(received, OptionalLong.of(10), "", expiresAt, Optional.empty()), LABEL,
                new WriteConcern(4, 2),
                ObjectChunker.State.EMPTY, NOON, Optional.empty(), new Uploader("ada"), Owner.OPERATOR);
    }

    private static UploadTable.Row pinned(UUID pin, Instant expiresAt) {
        UploadTable.Row row = upload(0, expiresAt);
        return new UploadTable.Row(row.upload(), row.label(), row.writeConcern(), row.state(), row.createdAt(),
                Optional.of(pin), new Uploader("ada"), Owner.OPERATOR);
    }

    private static StoredObject object(int number, Label label) {
        ObjectDigests digests = ObjectDigests.of(new byte[20], digest(number).bytes(), new byte[64]);
        return new StoredObject(Digest.of(digest(number).bytes()), number, digests, label);
    }

    private static Digest digest(int number) {
        return Digest.of(new byte[] {(byte) number});
    }
}
