package apidrive.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramTest {
    @Test
    void directory_without_a_subcommand_is_a_usage_error(@TempDir Path folder) {
        PrintStream standardError = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true));
        try {
            assertThat(Program.run(folder.resolve("apidrive.war"), folder, new String[] {"directory"})).isEqualTo(2);
        } finally {
            System.setErr(standardError);
        }
        assertThat(printed.toString(UTF_8)).contains("Missing required subcommand", "apidrive directory --help");
    }
}
