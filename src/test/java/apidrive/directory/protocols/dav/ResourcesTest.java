package apidrive.directory.protocols.dav;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.PageLimit;
import apidrive.directory.RowsOnly;
import apidrive.directory.features.lock.Locks;
import apidrive.directory.files.version.Precondition;
import org.junit.jupiter.api.Test;

class ResourcesTest extends RowsOnly {
    private final Resources resources = new Resources(runner);

    @Test
    void a_listing_by_id_reads_no_locks_of_folders() throws IOException {
        put(ada, "ada/folder/file", 1);
        Locks locks = new Locks(directory);
        locks.create(new Locks.Request(path("ada/folder/"), true, true, Optional.empty(), Locks.MAX_TIMEOUT), ada,
                Precondition.NONE);
        locks.lockForPerson(path("ada/folder/file"), ada, Precondition.NONE);
        List<Resource> listed = new ArrayList<>();

        resources.forEachById(List.of(id(ada, "ada/folder/file")), ada, listed::add);

        assertThat(listed.get(0).locks()).hasSize(1);
        assertThat(resources.find(path("ada/folder/file"), ada).orElseThrow().locks()).hasSize(2);
    }

    @Test
    void a_listing_fails_if_another_folder_has_taken_the_path() {
        put(ada, "ada/folder/file", 1);
        Resource folder = resources.findWithTotal(path("ada/folder/"), ada).orElseThrow();
        move(ada, "ada/folder/", "ada/renamed/");
        put(ada, "ada/folder/other", 1);

        assertThatException().isThrownBy(() -> resources.forEachChild(folder, ada, PageLimit.STREAMED, _ -> { }))
                .matches(FILE_NOT_FOUND::matches);
    }
}
