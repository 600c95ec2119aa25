package apidrive.app.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import apidrive.client.ApiDriveCommand;
import apidrive.common.config.Setting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ProgramTest {
    @Test
    void help_groups_commands_and_options_by_purpose(@TempDir Path folder) {
        assertThat(output(folder, "help")).containsSubsequence("  cp ", "  serve ", "Servers:", "join", "fsck");
        assertThat(output(folder, "help", "serve")).startsWith("Usage: apidrive serve [OPTIONS]")
                .containsSubsequence("Basics:", "--data=", "--port=", "--join=", "Database:", "jdbc-user")
                .doesNotContain("dtfc", "dropbox");
        assertThat(output(folder, "help", "get"))
                .containsSubsequence("Options:", "--out=", "Connection:", "--timeout=", "Output:", "--json");
    }

    @Test
    void help_describes_ten_commands_and_fits_on_a_screen(@TempDir Path folder) {
        String help = output(folder, "--help");

        assertThat(help.lines()).hasSizeLessThanOrEqualTo(36);
        assertThat(help.split("\\R\\R")[1].lines().skip(1)).as("one line for each").hasSize(10);
    }

    @Test
    void each_command_is_in_exactly_one_group_of_the_help(@TempDir Path folder) {
        Stream<String> grouped =
                Stream.concat(Stream.of(ApiDriveCommand.EVERYDAY_COMMANDS), ApiDriveCommand.MORE_COMMANDS.stream())
                        .flatMap(group -> group.names().stream());

        assertThat(grouped).containsExactlyInAnyOrderElementsOf(output(folder, "commands").lines().toList());
    }

    @Test
    void settings_that_the_help_leaves_out_are_still_options(@TempDir Path folder) {
        CommandLine commands = Program.commandLine(folder.resolve("apidrive.war"), folder);

        for (String command : List.of("serve", "admin-link", "migrate")) {
            for (Setting setting : Setting.values()) {
                String option = "--" + setting.key();
                assertThat(commands.parseArgs(command, option, "x").subcommand().hasMatchedOption(option)).isTrue();
            }
        }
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
