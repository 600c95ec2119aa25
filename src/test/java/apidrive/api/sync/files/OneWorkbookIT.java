package apidrive.api.sync.files;

import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.stream.Stream;

import apidrive.api.sync.SyncApp;
import apidrive.api.sync.SyncedComputer;
import apidrive.http.FileUrl;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Ada and Bob change one workbook with a real LibreOffice, the real sync app and the requests of the browser, in each
 * pairing. No change is replaced without a refusal or a conflicted copy.
 */
class OneWorkbookIT extends TwoPeople {
    private static Calc adasCalc;
    private static Calc bobsCalc;
    private static byte[] workbook;

    private final String file = teamFolder + "Büdget P&L (2).xlsx";
    private final String url = FILES + FileUrl.encoded(file);
    @TempDir
    private Path homes;

    @BeforeAll
    static void startLibreOffice(@TempDir Path profiles) throws IOException {
        SyncedComputer.assumeInstalled();
        adasCalc = new Calc(profiles.resolve("ada"));
        bobsCalc = new Calc(profiles.resolve("bob"));
        Path first = profiles.resolve("first.xlsx");
        run(adasCalc, "new", "set A1 first", "save-as " + first.toUri(), "close");
        workbook = Files.readAllBytes(first);
    }

    @AfterAll
    static void quitLibreOffice() throws IOException, InterruptedException {
        if (bobsCalc != null) {
            adasCalc.quit();
            bobsCalc.quit();
        }
    }

    @BeforeEach
    void writeWorkbook() {
        write(ada, file, workbook, 1_000_000);
        write(ada, teamFolder + "unchanged");
        admin.ok("PUT", "/api/admin/accounts/" + ada.name(), "DisplayName", "Ada Lovelace");
    }

    @Test
    void libreoffice_locks_saves_a_version_and_tells_a_second_person_who_has_the_file() throws IOException {
        assertThat(adasCalc.run("open " + address(ada))).isEqualTo("writable");
        assertThat(bobsCalc.run("open " + address(bob))).contains("Ada Lovelace").endsWith("read-only");
        run(adasCalc, "set A1 Ada", "save", "set A2 again", "save", "close");
        run(bobsCalc, "close");

        assertThat(bobsCalc.run("open " + address(bob))).isEqualTo("writable");
        assertThat(bobsCalc.run("get A1")).isEqualTo("Ada");
        run(bobsCalc, "set A3 Bob", "save", "close");
        assertThat(ada.browser().get(url + "?versions").ok().documents("Entries"))
                .map(version -> version.text("ModifiedBy").orElseThrow())
                .containsExactly(bob.name(), ada.name(), ada.name(), ada.name());
    }

    @Test
    void libreoffice_is_told_of_a_lock_from_the_browser_which_does_not_stop_its_holder() throws IOException {
        ada.browser().post(url + "?lock").ok();

        assertThat(bobsCalc.run("open " + address(bob))).contains("Ada Lovelace").endsWith("read-only");
        assertThat(adasCalc.run("open " + address(ada))).isEqualTo("writable");
        run(adasCalc, "set A1 Ada", "save", "close");
        run(bobsCalc, "close");
    }

    @Test
    void the_browser_cannot_replace_what_is_open_in_libreoffice_or_was_saved_there() throws IOException {
        String seen = tag();
        run(adasCalc, "open " + address(ada));

        assertThat(upload(bob, seen).is(423).text()).contains("Ada Lovelace");
        run(adasCalc, "set A1 Ada", "save", "close");
        upload(bob, seen).is(412);
    }

    @Test
    void libreoffice_does_not_save_over_what_was_written_after_its_lock_was_broken() throws IOException {
        run(adasCalc, "open " + address(ada), "set A1 Ada", "save", "set A2 unsaved");
        admin.post(url + "?unlock").is(204);
        upload(bob, tag()).is(200);

        for (int attempt = 0; attempt < 4; attempt++) {  // it locks and reads the file again in between
            assertThat(adasCalc.run("save")).contains("failed");
        }
        run(adasCalc, "close");
        assertThat(bob.browser().read(url)).isEqualTo("from the browser");
    }

    @Test
    void the_sync_app_makes_a_file_read_only_while_another_has_it() throws Exception {
        SyncedComputer laptop = laptop(bob);
        Path copy = laptop.sync().resolve(file);

        run(adasCalc, "open " + address(ada));
        laptop.sync();
        assertThat(isWritable(copy)).isFalse();
        run(adasCalc, "set A1 Ada", "save");
        laptop.sync();
        assertThat(isWritable(copy)).isFalse();
        run(adasCalc, "close");
        laptop.sync();
        assertThat(isWritable(copy)).isTrue();

        ada.browser().post(url + "?lock").ok();
        laptop.sync();
        assertThat(isWritable(copy)).isFalse();
        ada.browser().post(url + "?unlock").is(204);
        laptop.sync();
        assertThat(isWritable(copy)).isTrue();
    }

    @Test
    void the_own_lock_of_a_person_causes_no_conflict_with_their_unsent_edit() throws Exception {
        SyncedComputer laptop = laptop(bob);
        Files.writeString(laptop.sync().resolve(file), "from the laptop");

        bob.browser().post(url + "?lock").ok();

        assertThat(conflictedCopies(laptop.sync())).isEmpty();
        assertThat(ada.browser().read(url)).isEqualTo("from the laptop");
    }

    @Test
    void an_edit_on_a_laptop_while_libreoffice_has_the_file_becomes_a_conflicted_copy() throws Exception {
        SyncedComputer laptop = laptop(bob);
        Path top = laptop.sync();
        Files.writeString(top.resolve(file), "from the laptop");
        run(adasCalc, "open " + address(ada), "set A1 Ada", "save");

        laptop.trySync();
        run(adasCalc, "close");
        laptop.trySync();

        assertThat(conflictedCopies(top)).singleElement().satisfies(copy -> assertThat(copy)
                .hasContent("from the laptop"));
        run(bobsCalc, "open " + top.resolve(file).toUri());
        assertThat(bobsCalc.run("get A1")).isEqualTo("Ada");
        run(bobsCalc, "close");
    }

    @Test
    void of_two_laptops_and_a_browser_the_later_ones_are_refused_or_keep_a_conflicted_copy() throws Exception {
        SyncedComputer first = laptop(ada);
        SyncedComputer second = laptop(bob);
        String seen = tag();
        Files.writeString(second.sync().resolve(file), "from Bob's laptop");
        Path adasTop = first.sync();
        Files.writeString(adasTop.resolve(file), "from Ada's own laptop");
        first.sync();

        upload(bob, seen).is(412);
        assertThat(conflictedCopies(second.sync())).hasSize(1);
        assertThat(bob.browser().read(url)).isEqualTo("from Ada's own laptop");

        Files.writeString(adasTop.resolve(file), "from Ada's laptop again");
        upload(bob, tag()).is(200);
        assertThat(conflictedCopies(first.sync())).hasSize(1);
        assertThat(bob.browser().read(url)).isEqualTo("from the browser");
    }

    private static void run(Calc calc, String... commands) throws IOException {
        for (String command : commands) {
            assertThat(calc.run(command)).as(command).isIn("done", "writable");
        }
    }

    /** The address as the menu of a file passes it to the program. */
    private String address(SyncApp person) {
        return person.browser().post(url + "?address").ok().text("Url").orElseThrow();
    }

    private String tag() {
        return ada.browser().head(url).header("ETag");
    }

    /** Replaces the version about which the page has asked. */
    private Reply upload(SyncApp person, String tag) {
        return person.browser().put(url, "from the browser", "If-Match", tag);
    }

    private SyncedComputer laptop(SyncApp person) {
        return new SyncedComputer(node, homes.resolve(person.name()), person.name(),
                TestAccounts.appPassword(person.browser()));
    }

    private List<Path> conflictedCopies(Path top) throws IOException {
        try (Stream<Path> all = Files.list(top.resolve(team))) {
            return all.filter(path -> path.toString().contains("conflicted copy")).toList();
        }
    }

    /** Root may write any file, so this reads the permission. */
    private static boolean isWritable(Path file) throws IOException {
        return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OWNER_WRITE);
    }
}
