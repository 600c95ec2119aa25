package apidrive.app.release;

import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;

/** A renamed group at a place that a person has chosen, with a restricted folder that has moved. */
final class MountSample implements Sample {
    private static final String TREE = "/remote.php/dav/files/mia/";

    @Override
    public void store(SampleDrive drive) {
        TestClient mia = TestAccounts.invite(drive.admin(), "mia");
        TestAccounts.createGroup(drive.admin(), "bureau", "mia:manager", "ben:editor");
        drive.admin().ok("PUT", "accounts/bureau", "Name", "office");
        drive.remember("desktop", TestAccounts.appPassword(mia));
        mia.put(FILES + "office/docs/hr/pay", "restricted").is(201);
        mia.ok("PUT", "/api/drive/mounts/" + mia.get("/api/drive/mounts").all("Mounts.Id").get(0),
                "Folder", "mia/", "Name", "My office");
        mia.ok("POST", FILES + "office/docs/hr/?restrict", "Members", List.of("mia"));
        list(drive);
        mia.post(FILES + "office/docs/?move=papers/").ok();
        list(drive);
    }

    @Override
    public void check(SampleDrive drive) {
        assertThat(list(drive)).contains("My%20office/");
        assertThat(desktop(drive).read(TREE + "My%20office/papers/hr/pay")).isEqualTo("restricted");
        assertThat(drive.stranger().bearer(drive.recall("read-token")).status("GET", FILES + "office/papers/hr/pay"))
                .isIn(403, 404);
    }

    private static String list(SampleDrive drive) {
        return desktop(drive).call("PROPFIND", TREE, null, "Depth", "1").is(207).text();
    }

    private static TestClient desktop(SampleDrive drive) {
        return drive.stranger().basic(drive.recall("desktop")).with("User-Agent", "Mozilla/5.0 (Linux) mirall/3.7.3");
    }
}
