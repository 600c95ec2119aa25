package apidrive.app.release;

import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import apidrive.piece.cloud.TestBucket;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;

/** A file that exists only as 2 + 1 pieces. Its three clouds are buckets of the same drive. */
final class PieceSample implements Sample {
    private static final String FILE = "coded/in-pieces";
    private static final int BYTES = 5_001;  // the second piece is padded

    @Override
    public void store(SampleDrive drive) {
        TestAccounts.createGroup(drive.admin(), "coded", "ada:manager");
        TestClient ada = drive.signIn("ada");
        for (int number = 0; number < 3; number++) {
            try (TestBucket bucket = new TestBucket(drive.node())) {
                bucket.addTo(ada, "coded", bucket.account());
            }
        }
        drive.put(ada, FILE, BYTES);
        ada.put(FILES + "coded/deleted", new byte[BYTES]).is(201);
        ada.ok("PUT", "/api/drive/storage/spaces/coded/policy", "Location", "clouds", "DataPieces", 2,
                "ParityPieces", 1, "MinBytes", 0, "MinAge", "PT0S");
        drive.runJobsUntil("""
                SELECT FROM directory.piece_set WHERE state = 'active' AND pin NOT IN (SELECT pin FROM apidrive.pin)
                HAVING count(*) = 2""", "piece-move", "releases", "pin-deletion");
    }

    @Override
    public void check(SampleDrive drive) {
        if (!drive.isFromBackup()) {
            drive.node().database().execute("UPDATE directory.piece SET key = gen_random_uuid() WHERE number = 0");
            assertThat(drive.signIn("ada").get(FILES + FILE).is(200).bytes()).as("rebuilt with the parity piece")
                    .isEqualTo(SampleDrive.bytes(FILE, BYTES));
        }
    }
}
