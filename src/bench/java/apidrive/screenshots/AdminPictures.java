package apidrive.screenshots;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;

import apidrive.common.wire.Document;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;

/** The pictures of an administrator's tasks. */
record AdminPictures(Page page, Stage stage) {
    private static final String SECRET = "only an example";

    /** These come before the demo's first backup, after which the new drive is not new any more. */
    void addNewDrive(Map<String, Callable<byte[]>> pictures) {
        pictures.put("start-first-account", () -> page.visit(stage.newDriveLink()).click("Create your account")
                .fill("displayName", "Mara Lindqvist", "name", "mara", "email", "mara@example.org").dialog());
        pictures.put("start-add-server", () -> page.visit(stage.newDriveLink()).click("Servers").click("Add a server")
                .see("Storage only").dialog());
    }

    void addPeople(Map<String, Callable<byte[]>> pictures) {
        pictures.put("administer-invite", () -> admin("people").click("Invite a person")
                .fill("displayName", "Lena Fischer", "name", "lena", "email", "lena@example.org").dialog());
        pictures.put("administer-groups", () -> admin("people").click("New group").fill("displayName", "Sales")
                .dialog());
        pictures.put("administer-quotas", () -> {
            stage.fillUpJonas();
            return edit("jonas").see("32 MB").fill("quota", "1").dialog();
        });
        pictures.put("administer-reset-password", () -> edit("jonas").click("Reset password").click("Create link")
                .see("It works once").dialog());
        pictures.put("administer-leaving", () -> edit("tom").click("Leaves…")
                .fill("successor", "Priya Nair").dialog());
        pictures.put("administer-break-in", () -> edit("tom").click("Security check").see("Hotel Seeblick")
                .dialog());
        pictures.put("administer-reads", () -> {
            String files = "drive/files/marketing/Campaigns/";
            TestClient.of(stage.demo()).bearer(stage.as("tom").ok("POST", "drive/account/credentials", "Kind", "token",
                    "Name", "Web shop").text("Secret").orElseThrow()).get("/api/" + files + "?zip").is(200);
            return admin("activity/reads").see("Web shop").size(1100, 680).window();
        });
        pictures.put("administer-administrators", () -> admin("activity/administration").see("jonas")
                .size(1100, 680).window());
        pictures.put("administer-take-down", () -> admin("files/marketing/Campaigns/").see("Launch poster.png")
                .size(1100, 520).window());
    }

    void addSettings(Map<String, Callable<byte[]>> pictures) {
        pictures.put("administer-single-sign-on", () -> admin("settings/sign-on").fill("Name", "Example Ltd",
                "Issuer", "https://id.example.org/realms/company", "ClientId", "apidrive", "ClientSecret", SECRET)
                .size(1100, 750).window());
        pictures.put("administer-ldap", () -> admin("settings/ldap").fill("Url", "ldaps://ldap.example.org",
                "BindDn", "cn=reader,dc=example,dc=org", "BindPassword", SECRET, "Base", "dc=example,dc=org")
                .size(1100, 800).window());
        pictures.put("administer-your-drive", () -> admin("settings/brand").see("Offer.pdf").fill(
                "Name", "Example Cloud", "Colour", "#b3261e", "LegalNotice", "https://example.org/legal",
                "PrivacyPolicy", "https://example.org/privacy").see("Legal notice · Privacy policy")
                .size(1100, 800).window());
        pictures.put("administer-email", () -> admin("settings/mail").fill("email", "mara@example.org")
                .size(1100, 660).window());
        pictures.put("administer-links", () -> admin("settings/links").click("Only the members of some groups")
                .size(1100, 660).window());
        pictures.put("administer-public-access", () -> admin("settings/rules").click("Only open the links")
                .size(1100, 650).window());
        pictures.put("administer-storage", () -> storage().click("Choose where files go").see("Whole copies")
                .dialog());
        pictures.put("administer-clouds", () -> storage().click("Add storage").click("An S3 bucket").fill(
                "Name", "Bucket in Frankfurt", "Url", "https://s3.eu-central-1.amazonaws.com", "Bucket",
                "example-drive", "Region", "eu-central-1", "AccessKey", "AKIAIOSFODNN7EXAMPLE", "SecretKey", SECRET)
                .dialog());
        pictures.put("administer-object-store", () -> admin("settings/object-store").fill(
                "Url", "https://s3.eu-central-1.amazonaws.com", "Bucket", "example-drive", "Region", "eu-central-1",
                "AccessKey", "AKIAIOSFODNN7EXAMPLE", "SecretKey", SECRET).size(1100, 700).window());
        pictures.put("administer-desktops", () -> storage().click("Add storage").click("A computer")
                .see("Run these commands").dialog());
        pictures.put("administer-backup", () -> admin("backups").click("Set up backups").fill(
                "url", "https://s3.eu-central-1.amazonaws.com", "bucket", "example-backups", "region", "eu-central-1",
                "access", "AKIAIOSFODNN7EXAMPLE", "secret", SECRET, "zone", "Europe/Berlin").dialog());
    }

    void addHealthyDrive(Map<String, Callable<byte[]>> pictures) {
        pictures.put("administer-bring-back", () -> backedUp("backups").see("Browse").size(1100, 620).window());
        pictures.put("administer-admin-page", () -> backedUp("overview")
                .see("3 copies · healthy", "Safe if any one machine fails")
                .size(1100, 545).window());
        pictures.put("operate-servers", () -> admin("servers").see("No copies are missing", "up to date")
                .size(1220, 700).window());
    }

    void addTrouble(Map<String, Callable<byte[]>> pictures) {
        pictures.put("operate-problem", () -> backedUp("overview")
                .see(stage.killNode(), "At risk if a machine fails", "has been away").miss("state unknown")
                .miss("counting their copies").size(1260, 534).window());
    }

    private Page admin(String view) {
        return page.open("mara", "/admin/#" + view);
    }

    private Page edit(String name) {
        return admin("people").click("Edit " + name).see("Storage limit");
    }

    private Page storage() {
        return page.open("mara", "/account/#storage");
    }

    /** Opens a view once the master key is saved, and a backup is in the bucket of the new drive. */
    private Page backedUp(String view) throws IOException {
        TestClient mara = stage.as("mara");
        Callable<Boolean> hasBackup = () -> mara.ok("GET", "admin/backup-plan").get("LastGood").isPresent();
        if (mara.ok("GET", "admin/backup-plan").get("Target").isEmpty()) {
            mara.post("admin/master-key/saved").is(204);
            mara.ok("PUT", "admin/backup-plan", "Maker", "schedule", "Target", Document.of(Map.of(
                    "Location", "s3://backups", "Url", stage.newDrive() + "/s3", "AccessKey", "backup",
                    "SecretKey", stage.read("s3.secret"))));
        }
        Awaitility.await("a backup").atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofSeconds(1))
                .until(hasBackup);
        return admin(view);
    }
}
