package apidrive.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class ReportIT {
    @Test
    void replaces_the_previous_report_between_the_markers() {
        String document = "before\n" + Report.BEGIN + "old\n" + Report.END + "\nafter\n";

        assertThat(Report.put(document, "\nnew\n\n"))
                .isEqualTo("before\n" + Report.BEGIN + "new\n" + Report.END + "\nafter\n");
    }

    @Test
    void refuses_a_document_with_missing_or_swapped_markers() {
        assertThatIllegalArgumentException().isThrownBy(() -> Report.put("no marks", "new"));
        assertThatIllegalArgumentException().isThrownBy(() -> Report.put(Report.END + "\n" + Report.BEGIN, "new"));
    }
}
