package apidrive.piece;

import static apidrive.common.health.Result.OK;
import static apidrive.common.health.Result.WARNING;
import static apidrive.directory.features.store.Layout.OBJECT_STORE;
import static apidrive.directory.features.store.Location.MEMBERS;
import static apidrive.directory.features.store.Location.SERVERS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

import apidrive.common.health.Result;
import apidrive.directory.features.store.Layout;
import apidrive.directory.features.store.StoragePolicy;
import apidrive.directory.features.store.StorageReport;
import apidrive.piece.StorageStatus.State;
import org.junit.jupiter.api.Test;

/** The line that tells people whether their files are safe. */
class StorageStatusTest {
    private static final Layout CODED = new Layout(SERVERS, 4, 2);
    private static final StoragePolicy MIRRORED = StoragePolicy.of(Layout.copies(MEMBERS, 2));

    @Test
    void files_are_not_called_safe_while_their_copies_are_unknown() {
        assertThat(new StorageStatus(StoragePolicy.DEFAULT, report(1, 0), 3, 3, Result.UNKNOWN).state())
                .isEqualTo(State.UNKNOWN);
    }

    @Test
    void says_what_erasure_coding_survives() {
        assertThat(new StorageStatus(StoragePolicy.of(CODED), report(0, 0, CODED), 3, 6, OK).summary())
                .isEqualTo("Files are stored as 4 + 2 pieces on the servers. They survive the loss of any 2 servers.");
    }

    @Test
    void counts_no_more_copies_than_there_are_servers() {
        assertThat(new StorageStatus(StoragePolicy.DEFAULT, report(1, 0), 3, 2, OK).summary())
                .isEqualTo("Files are stored as 2 copies on the servers. They survive the loss of any one server.");
    }

    @Test
    void is_not_safe_until_the_least_protected_file_has_moved() {
        StorageStatus onOneServer = new StorageStatus(MIRRORED, report(1, 1), 3, 1, OK);
        StorageStatus onOneMember = new StorageStatus(MIRRORED, report(0, 1, Layout.copies(MEMBERS, 1)), 3, 3, OK);

        assertThat(List.of(onOneServer, onOneMember)).allSatisfy(status -> assertThat(status.summary())
                .isEqualTo("Files are moving to 2 copies on your computers. Some files have no spare copy."));
    }

    @Test
    void missing_copies_of_chunks_concern_only_spaces_with_chunks() {
        assertThat(new StorageStatus(MIRRORED, report(1, 1), 3, 3, WARNING).state()).isEqualTo(State.DEGRADED);
        assertThat(new StorageStatus(MIRRORED, report(0, 0), 3, 3, WARNING).state()).isEqualTo(State.SAFE);
    }

    @Test
    void says_why_waiting_files_cannot_move() {
        assertThat(new StorageStatus(MIRRORED, report(1, 1), 3, 3, OK).shortage())
                .hasValue("too few computers are reachable and have free space: 0 of the 2 that the files need");
        assertThat(new StorageStatus(MIRRORED, report(0, 0), 3, 3, OK).shortage()).isEmpty();
    }

    @Test
    void leaves_the_safety_of_large_files_to_the_object_store() {
        StorageStatus status = new StorageStatus(StoragePolicy.OBJECT_STORE, report(1, 0, OBJECT_STORE), 3, 3, OK);

        assertThat(status.state()).isEqualTo(State.SAFE);
        assertThat(status.summary()).isEqualTo("Files of 1 MiB or more are in the object store, where they are as "
                + "safe as that store. Smaller files are stored as 3 copies on the servers. They survive the loss of "
                + "any 2 servers.");
    }

    @Test
    void names_the_object_store_until_the_files_have_left_it() {
        assertThat(new StorageStatus(StoragePolicy.DEFAULT, report(1, 1, OBJECT_STORE), 3, 3, OK).summary())
                .startsWith("Files are moving to 3 copies on the servers.").contains("still in the object store");
    }

    @Test
    void only_erasure_coding_on_servers_waits_a_day_by_default() {
        assertThat(StoragePolicy.of(CODED).minAge()).isEqualTo(Duration.ofDays(1));
        assertThat(StoragePolicy.of(new Layout(MEMBERS, 4, 2)).minAge()).isZero();
        assertThat(StoragePolicy.DEFAULT.minAge()).isZero();
    }

    private static StorageReport report(long chunkBytes, long waitingBytes, Layout... layouts) {
        return new StorageReport(List.of(), List.of(layouts), chunkBytes, chunkBytes, 0, layouts.length, waitingBytes,
                0, 0, 0, 0, Optional.empty());
    }
}
