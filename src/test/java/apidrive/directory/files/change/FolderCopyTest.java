package apidrive.directory.files.change;

import static apidrive.common.problem.Problem.PRECONDITION_FAILED;
import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;
import static apidrive.directory.files.version.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.common.problem.ProblemException;
import apidrive.directory.RowsOnly;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.log.Fold;
import apidrive.directory.files.version.FileStat;
import apidrive.directory.protocols.dav.DavCopyOrMove;
import apidrive.directory.protocols.dav.DeadProperties;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The folder {@code top/} takes three transactions to copy. Only its last file has bytes. */
class FolderCopyTest extends RowsOnly {
    @BeforeEach
    void fill() {
        put(ada, "ada/top/a/deep/seed", 0);
        TestFiles.multiply(database, id(ada, "ada/top/a/deep/seed"), 1_100);
        directory.createFolder(path("ada/top/a/empty/"), ada);
        put(ada, "ada/top/z/last", 300);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ada/copy/", "ada/top/a/inside/", "ada/top/0/"})
    void copies_each_entry_once_even_into_the_folder_itself(String to) {
        List<String> before = paths("ada/top/");

        directory.copy(path("ada/top/"), Optional.empty(), path(to), ada, NONE, false);

        assertThat(paths(to)).isEqualTo(before);
        assertThat(used("ada")).isEqualTo(600);
    }

    @Test
    void later_transactions_copy_properties_and_nameless_files() {
        directory.put(path("ada/top/z/").asFile(), ada, NONE, draft(7, Optional.empty()));
        new DeadProperties(directory).patch(path("ada/top/z/last"), ada, NONE, Set.of(), Map.of("a", "b"),
                FileStat.NONE);

        directory.finishCopy(begin(ada, "ada/copy/"), ada);

        assertThat(listing.describe(path("ada/copy/z/").asFile(), ada).object().size()).isEqualTo(7);
        assertThat(database.texts("SELECT entry FROM directory.dead_properties"))
                .contains(Long.toString(id(ada, "ada/copy/z/last")));
    }

    @Test
    void the_log_covers_each_later_entry_once() {
        FolderCopy rest = begin(ada, "ada/copy/");
        int copiedFirst = paths("ada/copy/").size();

        directory.finishCopy(rest, ada);

        List<String> later = paths("ada/copy/").stream().skip(copiedFirst).toList();
        assertThat(database.texts("SELECT substr(path, 6) FROM directory.change WHERE path LIKE 'copy/_%'"))
                .containsExactlyInAnyOrderElementsOf(later.stream().filter(path -> !path.equals("z/last")).toList());
    }

    @Test
    void a_copy_that_fails_half_way_leaves_the_replaced_folder_in_the_trash() {
        put(ada, "ada/filler", 600);
        put(ada, "ada/old/letter", 50);

        assertThatThrownBy(new DavCopyOrMove(directory, ada, path("ada/top/"), path("ada/old/"),
                Optional.of(path("ada/old/")), NONE, NONE)::copy).matches(QUOTA_EXCEEDED::matches);

        assertThat(paths("ada/old/")).isNotEmpty().isSubsetOf(paths("ada/top/"));
        trash.restoreTo(items(ada).get(0).number(), path("ada/back/"), ada);
        assertThat(sizes(ada, "ada/back/letter")).containsExactly(50L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ada/top/", "ada/copy/", "ada/copy/a/deep/"})
    void stops_when_a_folder_that_it_uses_is_replaced(String folder) {
        FolderCopy rest = begin(ada, "ada/copy/");

        trash.add(path(folder), ada, NONE);
        directory.createFolder(path(folder), ada);

        assertThatThrownBy(() -> directory.finishCopy(rest, ada)).matches(PRECONDITION_FAILED::matches);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ada/top/", "ada/inbox/"})
    void stops_when_a_share_that_it_uses_ends(String shared) {
        directory.createFolder(path("ada/inbox/"), ada);
        share(ada, "ada/top/", bob);
        share(ada, "ada/inbox/", bob);
        FolderCopy rest = begin(bob, "ada/inbox/copy/");

        runner.update("DELETE FROM directory.right WHERE entry = ?", id(ada, shared));

        assertThatThrownBy(() -> directory.finishCopy(rest, bob)).isInstanceOf(ProblemException.class);
        assertThat(paths("ada/inbox/copy/")).doesNotContain("z/last");
    }

    @Test
    void a_copy_that_does_not_fit_the_quota_does_not_begin() {
        put(ada, "ada/top/z/more", 201);
        Fold.catchUp(runner, "ada");

        assertThatThrownBy(() -> begin(ada, "ada/copy/")).matches(QUOTA_EXCEEDED::matches);

        assertThat(paths("ada/")).noneMatch(path -> path.startsWith("copy/"));
    }

    private FolderCopy begin(Caller caller, String to) {
        return directory.change(Action.COPY, path(to), caller,
                change -> MoveOrCopy.copy(change, path("ada/top/"), Optional.empty(), path(to), NONE, false))
                .orElseThrow();
    }

    private List<String> paths(String folder) {
        return listing.all(path(folder), ada, "", true).map(Entry::path).toList();
    }
}
