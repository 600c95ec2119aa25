package apidrive.postgres.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;

import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlatformTest {
    @ParameterizedTest
    @ValueSource(strings = {"amd64", "aarch64"})
    void every_build_has_the_programs_for_linux(String processor) throws IOException {
        try (InputStream archive = new Platform("Linux", processor).openArchive()) {
            assertThat(archive).isNotEmpty();
        }
    }

    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({"Windows 11, amd64", "Mac OS X, aarch64", "Mac OS X, x86_64"})
    void macos_and_windows_need_a_build_of_their_own(String system, String processor) {
        assertThatThrownBy(new Platform(system, processor)::openArchive)
                .hasMessageContainingAll(system, "build", "APIDRIVE_JDBC_URL");
    }

    @ParameterizedTest
    @CsvSource({"FreeBSD, amd64", "Linux, riscv64", "Linux, arm"})
    void other_systems_need_an_external_database(String system, String processor) {
        assertThatThrownBy(new Platform(system, processor)::openArchive)
                .hasMessageContainingAll(system, processor, "APIDRIVE_JDBC_URL").hasMessageNotContaining("build");
    }
}
