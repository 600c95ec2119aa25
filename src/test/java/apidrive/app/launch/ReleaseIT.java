package apidrive.app.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import apidrive.DocumentedCommands;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The release archive and the command {@code apidrive}. */
class ReleaseIT {
    private static final Path TARGET = Path.of(System.getProperty("apidrive-test.war")).getParent();

    @TempDir
    private Path folder;

    @Test
    void the_command_of_the_archive_works_through_links_and_completes() throws Exception {
        String out = DocumentedCommands.run(folder, "target='" + TARGET + "'", """
                mkdir 'my programs' bin
                tar -xzf "$target/apidrive.tar.gz" -C 'my programs' --strip-components 1
                ln -s 'my programs/bin/apidrive' link
                ln -s ../link bin/apidrive
                PATH=$PWD/bin:$PATH
                set +u
                source <(apidrive generate-completion)
                complete -p apidrive
                """);

        assertThat(out).contains("_complete_apidrive");
        assertThat(List.of("LICENSE", "README.md", "src/site/markdown/install.md", "ops/systemd/apidrive.properties",
                "ops/container/Containerfile", "ops/backup/dump"))
                .allSatisfy(file -> assertThat(folder.resolve("my programs/" + file)).isRegularFile());
    }

    @Test
    void the_command_of_a_clone_passes_on_arguments_and_exit_code() throws Exception {
        Files.createSymbolicLink(folder.resolve("apidrive"), Path.of("ops/apidrive").toAbsolutePath());

        assertThat(DocumentedCommands.run(folder, "./apidrive flags 'two words' 2>&1 || echo code $?"))
                .contains("no command 'two words'", "code 2");
    }
}
