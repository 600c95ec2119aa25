package apidrive.app.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramTest {
    @Test
    void help_groups_commands_and_options_by_purpose(@TempDir Path folder) {
        assertThat(output(folder, "help")).containsSubsequence("  cp ", "Server:", "  serve ", "Network:", "  join ",
                "Repair:", "  fsck ", "Chunks and manifests", "  put ", "  verify ", "Other:", "  version ");
        assertThat(output(folder, "help", "serve")).startsWith("Usage: apidrive serve [OPTIONS]")
                .containsSubsequence("Basics:", "--data=", "--port=", "--join=", "Database:", "--jdbc-user=",
                        "Older systems:", "--dtfc-couchdb=");
        assertThat(output(folder, "help", "get"))
                .containsSubsequence("Options:", "--out=", "Connection:", "--timeout=", "Output:", "--json");
    }

    @Test
    void directory_without_a_subcommand_is_a_usage_error(@TempDir Path folder) {
        assertThat(usageError(folder, "directory"))
                .contains("Missing required subcommand", "apidrive directory --help");
    }

    @Test
    void an_empty_join_token_starts_no_new_drive(@TempDir Path folder) {
        assertThat(usageError(folder, "serve", "--join", "", "--data", folder.toString())).contains("--join is empty");
    }

    private static String usageError(Path folder, String... arguments) {
        PrintStream standardError = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true));
        try {
            assertThat(Program.run(folder.resolve("apidrive.war"), folder, arguments)).isEqualTo(2);
        } finally {
            System.setErr(standardError);
        }
        return printed.toString(UTF_8);
    }

    private static String output(Path folder, String... arguments) {
        PrintStream standardOutput = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true));
        try {
            assertThat(Program.run(folder.resolve("apidrive.war"), folder, arguments)).isZero();
        } finally {
            System.setOut(standardOutput);
        }
        return printed.toString(UTF_8);
    }
}
