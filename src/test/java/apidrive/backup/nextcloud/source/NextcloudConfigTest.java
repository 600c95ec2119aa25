package apidrive.backup.nextcloud.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NextcloudConfigTest {
    @TempDir
    private Path folder;

    @Test
    void reads_what_nextcloud_and_people_write() {
        assertThat(PhpLiterals.config("""
                <?php
                /* $CONFIG = array('old' => 'one'); */
                $CONFIG = array (
                  'dbpassword' => 'it\\'s a \\\\ and \\n, // not a comment',  // a comment, isn't it
                  "dbport" => 5432,  # another
                  'trusted_domains' =>
                  array (
                    0 => 'cloud.example.org',
                  ),
                  'short' => ['a', "b\\"c"],
                  'maintenance' => TRUE
                );
                """)).isEqualTo(Map.of("dbpassword", "it's a \\ and \\n, // not a comment", "dbport", "5432",
                "trusted_domains", Map.of("0", "cloud.example.org"), "short", Map.of("0", "a", "1", "b\"c"),
                "maintenance", "true"));
    }

    @Test
    void leaves_out_what_php_would_compute() {
        assertThat(PhpLiterals.config("""
                <?php $CONFIG = ['a' => getenv('A', true) ?: 'no', 'b' => 'x' . __DIR__, 'c' => "$d", 'e' => 'plain'];
                """)).isEqualTo(Map.of("e", "plain"));
        assertThat(PhpLiterals.config("<?php if (getenv('S3')) { $CONFIG = ['objectstore' => []]; }")).isEmpty();
        assertThat(PhpLiterals.config("<?php $CONFIG = array('cut' => ")).isEmpty();
    }

    @Test
    void further_files_and_the_environment_override_the_main_file() throws IOException {
        write("config.php", "'a' => 'main', 'b' => 'main', 'c' => 'main'");
        write("more.config.php", "'b' => 'more', 'c' => 'more'");
        write("config.sample.php", "'a' => 'sample'");

        NextcloudConfig config = new NextcloudConfig(folder, Map.of("NC_c", "variable"));

        assertThat(config.require("a") + config.require("b") + config.require("c")).isEqualTo("mainmorevariable");
        assertThatThrownBy(() -> config.require("dbname")).hasMessageContaining("NC_dbname");
    }

    @ParameterizedTest
    @CsvSource({"db, '', db", "db:5433, 1, db:5433", "db, 5433, db:5433", "[::1]:5433, '', [::1]:5433",
        "localhost:/run/postgresql, '', localhost", "/run/postgresql, 5433, localhost:5433"})
    void finds_the_database_by_each_form_of_its_host(String host, String port, String address) throws IOException {
        write("config.php", "'dbtype' => 'pgsql', 'dbname' => 'nc', 'dbuser' => 'nc'");

        NextcloudConfig config = new NextcloudConfig(folder, Map.of("NC_dbhost", host, "NC_dbport", port));

        assertThat(NextcloudDatabase.of(config, Optional.empty()).url())
                .isEqualTo("jdbc:postgresql://" + address + "/nc");
    }

    private void write(String name, String members) throws IOException {
        Files.createDirectories(folder.resolve("config"));
        Files.writeString(folder.resolve("config").resolve(name), "<?php $CONFIG = [" + members + "];");
    }
}
