package apidrive.directory.protocols.dav;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.PageLimit;
import apidrive.directory.RowsOnly;
import apidrive.directory.files.rows.Lock;
import apidrive.directory.files.version.Precondition;
import org.junit.jupiter.api.Test;

class ResourcesTest extends RowsOnly {
    private final Resources resources = new Resources(runner);

    @Test
    void a_listing_by_id_reads_no_locks() throws IOException {
        put(ada, "ada/file", 1);
        new Locks(directory).create(new Lock(UUID.randomUUID(), path("ada/file"), false, true, Lock.creator(ada),
                Optional.empty(), Lock.MAX_TIMEOUT), ada, Precondition.NONE);
        List<Resource> listed = new ArrayList<>();

        resources.forEachById(List.of(id(ada, "ada/file")), ada, listed::add);

        assertThat(listed.get(0).locks()).isEmpty();
        assertThat(resources.find(path("ada/file"), ada).orElseThrow().locks()).hasSize(1);
    }

    @Test
    void a_listing_fails_if_another_folder_has_taken_the_path() {
        put(ada, "ada/folder/file", 1);
        Resource folder = resources.findWithTotal(path("ada/folder/"), ada).orElseThrow();
        move(ada, "ada/folder/", "ada/renamed/");
        put(ada, "ada/folder/other", 1);

        assertThatException().isThrownBy(() -> resources.forEachChild(folder, ada, PageLimit.STREAMED, child -> { }))
                .matches(FILE_NOT_FOUND::matches);
    }
}
