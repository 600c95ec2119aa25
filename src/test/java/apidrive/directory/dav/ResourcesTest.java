package apidrive.directory.dav;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static org.assertj.core.api.Assertions.assertThatException;

import apidrive.directory.RowsOnly;
import org.junit.jupiter.api.Test;

class ResourcesTest extends RowsOnly {
    private final Resources resources = new Resources(runner);

    @Test
    void a_listing_fails_if_another_folder_has_taken_the_path() {
        put(ada, "ada/folder/file", 1);
        Resource folder = resources.findWithTotal(path("ada/folder/"), ada).orElseThrow();
        move(ada, "ada/folder/", "ada/renamed/");
        put(ada, "ada/folder/other", 1);

        assertThatException().isThrownBy(() -> resources.forEachChild(folder, ada, child -> { }))
                .matches(FILE_NOT_FOUND::matches);
    }
}
