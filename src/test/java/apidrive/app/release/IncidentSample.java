package apidrive.app.release;

import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import apidrive.api.sync.login.LoginFlow;
import apidrive.directory.base.secret.TokenText;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;

/** What a stolen laptop leaves: its reads, an alert, the request to erase it, and a link that has stopped. */
final class IncidentSample implements Sample {
    private static final int OVERWRITTEN = 60;  // files; enough for an alert

    @Override
    public void store(SampleDrive drive) {
        TestClient tom = TestAccounts.invite(drive.admin(), "tom");
        TestAccounts.createGroup(drive.admin(), "robbed", "ada:manager", "tom:editor");
        LoginFlow flow = LoginFlow.start(drive.stranger());
        flow.allow(tom).is(200);
        String secret = flow.poll().one("appPassword");
        TestClient laptop = drive.stranger().basic(secret);
        for (TestClient writer : List.of(tom, laptop)) {
            for (int number = 0; number < OVERWRITTEN; number++) {
                writer.put(FILES + "robbed/" + number, writer == tom ? "right" : "wrong").ok();
            }
        }
        laptop.read(FILES + "robbed/0");
        drive.runJobsUntil("SELECT FROM directory.alert_reader, directory.file_read WHERE actor = 'tom'", "fold",
                "alerts", "read-log");
        drive.remember("stopped-link", TestFiles.createLink(tom, "robbed/0"));
        drive.admin().ok("POST", "accounts/tom/clients/" + TokenText.parse(secret).orElseThrow().id() + "/wipe");
        drive.admin().ok("DELETE", "accounts/robbed/members/tom");
        drive.remember("stolen", secret);
    }

    @Override
    public void check(SampleDrive drive) {
        TestClient stranger = drive.stranger();
        assertThat(drive.admin().read("reads?space=robbed")).contains("\"tom\"");
        assertThat(drive.admin().read("alerts")).contains("tom");
        assertThat(stranger.post("/index.php/core/wipe/check", "token=" + drive.recall("stolen"), "Content-Type",
                "application/x-www-form-urlencoded").ok().get("wipe")).contains(true);
        assertThat(stranger.status("GET", drive.recall("stopped-link") + "?download")).isIn(403, 404, 410);
    }
}
