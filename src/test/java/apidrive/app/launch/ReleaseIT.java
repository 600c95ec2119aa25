package apidrive.app.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import apidrive.DocumentedCommands;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The release archive and the command {@code apidrive}. Needs a build with {@code -Prelease}. */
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
                for script in 'my programs'/ops/{nginx,systemd,tomcat}/install; do "$script" --help; done
                set +u
                source <(apidrive generate-completion)
                complete -p apidrive
                """);

        assertThat(out).contains("_complete_apidrive");
        assertThat(List.of("LICENSE", "README.md", "ARCHITECTURE.md", "src/site/markdown/start/debian.md",
                "src/site/markdown/images/use-files.png", "ops/apidrive", "ops/systemd/apidrive.properties",
                "ops/container/Containerfile", "ops/backup/dump"))
                .allSatisfy(file -> assertThat(folder.resolve("my programs/" + file)).isRegularFile());
    }

    @Test
    void the_checksums_match_the_files() throws Exception {
        assertThat(DocumentedCommands.run(folder, "cd '" + TARGET + "'", "sha256sum --check *.sha256"))
                .contains("apidrive.war: OK", "apidrive.tar.gz: OK", "apidrive-sbom.json: OK");
    }

    @Test
    void the_archive_names_the_licence_of_every_library_in_the_war() throws Exception {
        DocumentedCommands.run(folder, "tar -xzf '" + TARGET + "/apidrive.tar.gz' --strip-components 1");
        String list = Files.readString(folder.resolve("licenses/THIRD-PARTY.txt")).replace(':', '-');

        try (ZipFile war = new ZipFile(folder.resolve("target/apidrive.war").toFile())) {
            assertThat(war.stream().map(ZipEntry::getName).filter(name -> name.endsWith(".jar"))
                    .map(name -> name.replaceAll(".*/|\\.jar$", "")).filter(name -> !name.startsWith("apidrive-")))
                    .isNotEmpty().allMatch(list::contains);
        }
        assertThat(folder.resolve("licenses/PostgreSQL.txt")).isNotEmptyFile();
        assertThat(folder.resolve("licenses/notices/tika-core/META-INF/NOTICE")).isNotEmptyFile();
    }

    @Test
    void the_command_of_a_clone_passes_on_arguments_and_exit_code() throws Exception {
        Files.createSymbolicLink(folder.resolve("apidrive"), Path.of("ops/apidrive").toAbsolutePath());

        assertThat(DocumentedCommands.run(folder, "./apidrive flags 'two words' 2>&1 || echo code $?"))
                .contains("no command 'two words'", "code 2");
    }
}
