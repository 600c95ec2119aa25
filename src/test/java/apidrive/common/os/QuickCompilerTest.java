package apidrive.common.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import javax.management.ObjectName;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuickCompilerTest {
    @Test
    void leaves_all_but_digests_to_the_quick_compiler(@TempDir Path folder) throws Exception {
        String before = diagnose("compilerDirectivesPrint");  // the JVM of the tests has directives of its own

        QuickCompiler.use(folder);
        String added = diagnose("compilerDirectivesPrint").replace(before, "");
        diagnose("compilerDirectivesRemove");
        diagnose("compilerDirectivesRemove");

        assertThat(added).contains("sun/security/provider", "Exclude:true");
        assertThat(diagnose("compilerDirectivesPrint")).isEqualTo(before);
    }

    @Test
    void does_nothing_if_the_folder_is_missing(@TempDir Path folder) throws Exception {
        String before = diagnose("compilerDirectivesPrint");

        QuickCompiler.use(folder.resolve("missing"));

        assertThat(diagnose("compilerDirectivesPrint")).isEqualTo(before);
    }

    private static String diagnose(String command) throws Exception {
        return (String) ManagementFactory.getPlatformMBeanServer().invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"), command, null, null);
    }
}
