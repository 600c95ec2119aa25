package apidrive.directory.protocols.legacy;

import static apidrive.common.problem.Problem.MALFORMED;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import apidrive.directory.RowsOnly;
import org.junit.jupiter.api.Test;

class AnnotationsTest extends RowsOnly {
    @Test
    void refuses_an_attribute_that_could_not_be_read_again() {
        Annotations annotations = new Annotations(directory, runner);
        put(ada, "ada/a", 1);

        assertThatThrownBy(() -> annotations.edit(path("ada/a"), ada, (tags, values) -> values.put("\uDC00", 1)))
                .matches(MALFORMED::matches);
        annotations.edit(path("ada/a"), ada, (tags, values) -> values.put("\uD83D\uDE00", 1));
    }
}
