package apidrive.http;

import static org.assertj.core.api.Assertions.assertThat;

import apidrive.testing.LogRecorder;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class FailureLogTest {
    private static final Logger LOG = LoggerFactory.getLogger(FailureLogTest.class);

    @Test
    void logs_each_failure_and_one_stack_trace_for_each_place() {
        try (LogRecorder log = new LogRecorder()) {
            for (int i = 0; i < 3; i++) {
                FailureLog.error(LOG, "on purpose " + i, new IllegalStateException());
            }
            FailureLog.error(LOG, "on purpose elsewhere", new IllegalStateException());

            assertThat(log.lines()).filteredOn(line -> line.startsWith("on purpose"))
                    .extracting(line -> line.contains("FailureLogTest.java"))
                    .containsExactly(true, false, false, true);
        }
    }

    @Test
    void a_name_in_a_message_cannot_forge_a_line() {
        try (LogRecorder log = new LogRecorder()) {
            FailureLog.error(LOG, "forging", new IllegalStateException(new IllegalArgumentException("a\nforged")));

            assertThat(String.join("", log.lines())).contains("a\\nforged").doesNotContain("\nforged");
        }
    }
}
