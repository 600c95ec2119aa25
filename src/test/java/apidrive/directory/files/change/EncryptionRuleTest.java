package apidrive.directory.files.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.cluster.replication.SmallNetwork;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Digest;
import apidrive.common.wire.EncryptedForm;
import apidrive.directory.Directories;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.files.version.FileStat;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.protocols.dav.DavCopyOrMove;
import apidrive.directory.protocols.dav.DeadProperties;
import apidrive.directory.protocols.multipart.Multipart;
import apidrive.directory.protocols.multipart.Multiparts;
import apidrive.directory.protocols.s3.KeyAttributes;
import apidrive.directory.protocols.s3.Keys;
import apidrive.directory.protocols.s3.ObjectKey;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What an encrypted space allows of the changes that add nothing, or another action, to the log of changes. */
class EncryptionRuleTest {
    private static final Caller CALLER =
            new Caller("test", "127.0.0.1/32", true, Optional.empty(), Optional.empty(), List.of());
    private static final String NAME = "n".repeat(59) + ".00000000.e1";
    private static final ObjectKey KEY = new ObjectKey("ada", NAME, NAME);
    private static final Label ENCRYPTED = Label.of(EncryptedForm.MEDIA_TYPE, null);
    private static final Map<String, String> PLAIN = Map.of("project", "secret");

    private final TestDatabase database = TestDatabase.migrated();
    private final Database runner = new Database(database.runner());
    private final Directory directory =
            Directories.unlimited(runner, () -> SmallNetwork.SELF, Instant::now, Duration.ZERO, () -> { });

    @BeforeEach
    void createEncryptedSpace() {
        UUID account = UUID.randomUUID();
        database.execute("""
                INSERT INTO directory.account (account, name, display_name, is_group, is_administrator)
                VALUES ('%s', 'ada', 'Ada', false, false)""".formatted(account));
        runner.inTransaction(connection -> {
            Spaces.create(connection, "ada", account);
            return null;
        });
        database.execute("UPDATE directory.space SET key_id = decode(repeat('00', 16), 'hex') WHERE name = 'ada'");
        directory.createFolder(KEY.path().parent(), CALLER);
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void refuses_a_forbidden_action_that_logs_nothing() {
        assertRefused(() -> directory.run(Action.SHARE, KEY.path(), CALLER, _ -> { }));
    }

    @Test
    void starts_a_multipart_upload_only_without_plain_text() {
        assertRefused(() -> start(Label.of("text/plain", null), Map.of(), Map.of()));
        assertRefused(() -> start(ENCRYPTED, PLAIN, Map.of()));
        assertRefused(() -> start(ENCRYPTED, Map.of(), PLAIN));
        start(ENCRYPTED, Map.of(), Map.of());

        assertThat(database.number("SELECT count(*) FROM directory.multipart_upload")).isOne();
    }

    @Test
    void refuses_tags_that_come_with_an_object() {
        Digest digest = Digest.of(new byte[1]);
        VersionDraft draft = new VersionDraft(UUID.randomUUID(), new StoredObject(digest, 1,
                new ObjectDigests("0".repeat(40), digest.toString(), "0".repeat(128)), ENCRYPTED), Optional.empty(),
                Map.of());
        Keys keys = new Keys(directory, runner);

        assertRefused(() -> keys.put(KEY, CALLER, draft, new KeyAttributes(PLAIN, Map.of()), Precondition.NONE));
        keys.put(KEY, CALLER, draft, new KeyAttributes(Map.of(), Map.of()), Precondition.NONE);
    }

    @Test
    void copies_a_folder_from_another_space_without_its_properties() {
        FilePath from = FilePath.parse("public", "folder/");
        directory.createFolder(from, CALLER);
        new DeadProperties(directory).patch(from, CALLER, Precondition.NONE, Set.of(), PLAIN,
                FileStat.NONE);

        new DavCopyOrMove(directory, CALLER, from, KEY.path().parent().child(NAME + "/"), Optional.empty(),
                Precondition.NONE, Precondition.NONE).copyFolderOnly();

        assertThat(database.number("SELECT count(*) FROM directory.dead_properties")).isOne();
    }

    private void start(Label label, Map<String, String> metadata, Map<String, String> tags) {
        new Multiparts(directory, runner).start(KEY, CALLER,
                new Multipart.Settings(label, metadata, tags, Optional.empty(), false));
    }

    private static void assertRefused(Runnable change) {
        assertThatThrownBy(change::run).isInstanceOfSatisfying(ProblemException.class,
                refusal -> assertThat(refusal.problem()).isEqualTo(Problem.SPACE_ENCRYPTED));
    }
}
