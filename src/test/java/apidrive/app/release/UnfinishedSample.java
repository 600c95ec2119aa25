package apidrive.app.release;

import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Instant;

import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;

/** Work that jobs have not finished: a rewind, and the deletion of chunks and pieces. */
final class UnfinishedSample implements Sample {
    private static final String FILE = FILES + "rewound/file";
    /** What a crash leaves while a piece is being written. */
    private static final String INTERRUPTED_PIECE = """
            INSERT INTO directory.piece_deletion (store, key, due_at)
            SELECT store, gen_random_uuid(), now() FROM directory.piece LIMIT 1""";

    @Override
    public void store(SampleDrive drive) {
        TestAccounts.createGroup(drive.admin(), "rewound", "ada:manager");
        TestClient ada = drive.signIn("ada");
        drive.admin().ok("POST", "backup/holds");
        String object = TestFiles.storeObject(ada, "a deleted object".getBytes(UTF_8));
        ada.delete("/api/drive/object/" + object).ok();
        ada.delete(FILES + "coded/deleted").ok();
        drive.runJobsUntil("SELECT FROM directory.piece_set WHERE state = 'retired'", "trash", "piece-move");
        drive.node().database().execute(INTERRUPTED_PIECE);

        ada.put(FILE, "right").is(201);
        Instant before = drive.node().now();
        ada.put(FILE, "wrong").ok();
        drive.node().database().execute("ALTER TABLE directory.rewind ADD CONSTRAINT is_stuck CHECK (done = 0)");
        ada.post(FILES + "rewound/?rewind=" + before).is(500);  // a restored drive lacks the constraint
    }

    @Override
    public void check(SampleDrive drive) {
        TestClient ada = drive.signIn("ada");
        await().untilAsserted(() -> assertThat(ada.read(FILE)).isEqualTo("right"));
    }
}
