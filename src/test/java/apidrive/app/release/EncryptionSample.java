package apidrive.app.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;

import apidrive.client.Computer;
import apidrive.testing.TestAccounts;

/** A space whose names and bytes the command line has encrypted. */
final class EncryptionSample implements Sample {
    private static final String ENCRYPTION_PASSWORD = "what the server never sees";
    private static final String FILE = "drive:@hidden/plans.txt";
    /** A login names its token after the computer. */
    private static final String HIDE_COMPUTER = """
            WITH login AS (SELECT id, name FROM directory.credential ORDER BY created_at DESC LIMIT 1),
                 logged AS (UPDATE directory.audit SET subject = replace(subject, name, 'laptop'),
                                   actor = replace(actor, name, 'laptop') FROM login)
            UPDATE directory.credential SET name = 'laptop' FROM login WHERE credential.id = login.id""";

    @Override
    public void store(SampleDrive drive) throws IOException {
        TestAccounts.createGroup(drive.admin(), "hidden", "ada:manager");
        Computer ada = login(drive);
        ada.ok(ada.encryption(ENCRYPTION_PASSWORD, "setup"));
        ada.ok(ada.encryption(ENCRYPTION_PASSWORD, "start", "drive:@hidden/"));
        ada.ok("cp", ada.file("secret plans"), FILE);
        drive.node().database().execute(RowScript.WITHOUT_TRIGGERS + HIDE_COMPUTER);
    }

    @Override
    public void check(SampleDrive drive) throws IOException {
        Computer ada = login(drive);
        ada.ok(ada.encryption(ENCRYPTION_PASSWORD, "unlock"));
        ada.ok("cp", FILE, ada.home().resolve("plans.txt"));
        assertThat(ada.home().resolve("plans.txt")).hasContent("secret plans");
    }

    private static Computer login(SampleDrive drive) throws IOException {
        return Computer.login(Path.of("target", "test-nodes").toAbsolutePath(), drive.node().uri(""), "ada");
    }
}
