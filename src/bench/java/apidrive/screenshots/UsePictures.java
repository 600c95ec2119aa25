package apidrive.screenshots;

import java.io.IOException;
import java.nio.file.Files;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import apidrive.common.wire.Document;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;

/** The pictures of the Files page, the account page and the terminal. */
record UsePictures(Page page, Stage stage) {
    void addFiles(Map<String, Callable<byte[]>> pictures) {
        pictures.put("use-files", () -> files().see("Marketing").size(1100, 600).window());
        pictures.put("use-arrange", () -> page.open("jonas", "/drive/").click("Actions: Projects")
                .see("Remove from my files").size(1100, 520).window());
        pictures.put("use-phone", () -> files().size(390, 700).window());
        pictures.put("use-language", () -> files().language("de").see("Meine Dateien").size(1100, 600).window());
        pictures.put("use-view", () -> files().click("Spring launch.md").see("A plan for rain").window());
        pictures.put("use-search", () -> page.open("mara", "/drive/#search/launch").size(1100, 500)
                .see("Spring launch.md", "Launch budget.csv").window());
        pictures.put("use-link", () -> files().click("Share: Price list.pdf").see("Who has access")
                .fill("days", "30").dialog());
        pictures.put("use-share", () -> files().click("Share: Projects").see("Jonas Weber").click("With people")
                .fill("name", "priya").click("See, download, add, change").dialog());
        pictures.put("use-versions", () -> files().click("Actions: Spring launch.md").click("Details and versions")
                .see("current").size(1220, 700).window());
        pictures.put("use-trash", () -> page.open("mara", "/drive/#trash").size(1100, 480)
                .see("Old price list.pdf", "First draft.txt").window());
        pictures.put("use-activity", () -> page.open("mara", "/drive/#files/marketing/").click("Activity")
                .see("Launch poster.png").dialog());
    }

    void addAccount(Map<String, Callable<byte[]>> pictures) {
        pictures.put("use-groups", () -> page.open("mara", "/drive/#files/marketing/").click("Members")
                .see("Also decides").size(1100, 680).window());
        pictures.put("use-restrict", () -> page.open("mara", "/drive/#files/marketing/").click("Actions: Campaigns")
                .click("Restrict access").see("Who keeps it?").size(1100, 680).window());
        pictures.put("use-free-space", () -> {
            stage.fillUpJonas();
            return page.open("jonas", "/account/#storage").see("32 MB", "Safe").size(1100, 680).window();
        });
        pictures.put("use-password", () -> page.open("jonas", "/account/#security").see("Second factor")
                .size(1100, 450).window());
        pictures.put("use-sync", () -> account("devices").see("Address of this drive").size(1100, 600).window());
        pictures.put("use-stolen-laptop", () -> {
            connectDevice("priya-laptop (Desktop Client - Windows)");
            connectDevice("Mozilla/5.0 (Android) Nextcloud-android/3.35.0");
            return page.open("priya", "/account/#devices").see("Disconnect and erase").size(1100, 770).window();
        });
        pictures.put("use-network-drive", () -> account("apps").click("New app password").fill("name", "My laptop")
                .click("Create app password").see("not shown again").dialog());
        pictures.put("use-s3", () -> account("apps").click("New access key").fill("name", "Web shop")
                .click("Create access key").see("not shown again").dialog());
        pictures.put("use-webhooks", () -> account("webhooks").click("New webhook")
                .fill("url", "https://shop.example.org/hooks/drive", "folder", "Photos", "suffix", ".png").dialog());
        pictures.put("use-encryption", () -> {
            stage.as("mara").ok("POST", "admin/accounts", "Name", "payroll", "DisplayName", "Payroll",
                    "IsGroup", true);
            stage.as("mara").ok("PUT", "admin/accounts/payroll/members/priya?role=manager");
            return page.open("priya", "/drive/#files/payroll/").click("Encrypt this group")
                    .fill("first", "four words at the least", "second", "four words at the least").dialog();
        });
    }

    void addPrograms(Map<String, Callable<byte[]>> pictures) {
        pictures.put("use-command-line", () -> page.terminal(stage.terminal("apidrive cp -r photos drive:/",
                "apidrive ls drive:/photos", "apidrive cp drive:/photos/Dunes.png .")));
        pictures.put("use-s3-public", () -> {
            stage.terminal("aws s3 mb s3://website", "aws s3 cp --recursive photos s3://website/", """
                    aws s3api put-bucket-policy --bucket website --policy '{"Version": "2012-10-17", "Statement": [{
                    "Effect": "Allow", "Principal": "*", "Action": "s3:GetObject",
                    "Resource": "arn:aws:s3:::website/*"}]}'""");
            return page.open("jonas", "/drive/").click("Share: website").see("S3 rules").dialog();
        });
        pictures.put("use-s3-object-lock", () -> {
            stage.terminal("aws s3api create-bucket --bucket records --object-lock-enabled-for-bucket",
                    "aws s3api put-object --bucket records --key Lease.pdf --body Lease.pdf"
                            + " --object-lock-mode COMPLIANCE --object-lock-retain-until-date "
                            + LocalDate.now().plusDays(90));
            return page.open("jonas", "/drive/#files/jonas/records/").click("Actions: Lease.pdf")
                    .click("Details and versions").see("Protected until").size(1220, 760).window();
        });
        pictures.put("use-s3-deny", () -> {
            stage.terminal("aws s3 mb s3://reports", """
                    aws s3api put-bucket-policy --bucket reports --policy '{"Statement": {"Effect": "Deny",
                    "Principal": "*", "Action": "s3:*", "Resource": "arn:aws:s3:::reports",
                    "Condition": {"Bool": {"aws:SecureTransport": "false"}}}}'""");
            return page.terminal(stage.terminal("aws s3 ls s3://reports 2>&1 | fold -s"));
        });
        pictures.put("use-s3-lifecycle", () -> {
            stage.terminal("aws s3 mb s3://logs", """
                    aws s3api put-bucket-lifecycle-configuration --bucket logs --lifecycle-configuration '{"Rules": [{
                    "ID": "old-logs", "Status": "Enabled", "Filter": {"Prefix": "app/"}, "Expiration": {"Days": 30},
                    "NoncurrentVersionExpiration": {"NoncurrentDays": 7}}]}'""");
            return page.terminal(stage.terminal("aws s3api get-bucket-lifecycle-configuration --bucket logs"));
        });
        pictures.put("administer-move-from-file-server", () -> move("marketing/archive",
                "webdav url=$DRIVE/dav/ vendor=owncloud user=jonas pass=$DAV_PASSWORD --obscure",
                "rclone sync \"old:Team folder\" drive:marketing/archive",
                "rclone check --download \"old:Team folder\" drive:marketing/archive"));
        pictures.put("administer-move-from-s3", () -> move("pictures",
                "s3 provider=Other endpoint=$DRIVE env_auth=true",
                "rclone sync --metadata old:pictures drive:pictures",
                "rclone check --download old:pictures drive:pictures"));
    }

    void addChanges(Map<String, Callable<byte[]>> pictures) {
        pictures.put("use-together", () -> offers().click("Actions: Prices.xlsx").see("Open in Excel").size(1100, 720)
                .window());
        pictures.put("use-together-locked", () -> offers().click("Actions: Contract.docx").click("Open in Word")
                .see("Locked by Jonas Weber").dialog());
        pictures.put("use-alert", this::alert);
        pictures.put("use-collect", this::collect);
        pictures.put("use-rewind", this::rewind);
        pictures.put("use-undo", this::undo);
    }

    private Page files() {
        return page.open("mara", "/drive/").see("Spring launch.md", "1 link");
    }

    /** Opens a folder with office files, of which Jonas has locked one. */
    private Page offers() throws IOException {
        TestClient jonas = stage.as("jonas").under("/api/drive/files/marketing/Offers/");
        jonas.put("Contract.docx", new byte[48_000]);
        jonas.put("Prices.xlsx", new byte[21_000]);
        jonas.post("Contract.docx?lock").ok();
        return page.open("mara", "/drive/#files/marketing/Offers/").see("Jonas Weber ·");
    }

    private Page account(String view) {
        return page.open("mara", "/account/#" + view);
    }

    /** Signs in as a sync app of Priya's does, and returns that app. */
    private TestClient connectDevice(String userAgent) throws IOException {
        TestClient app = TestClient.of(stage.demo()).with("User-Agent", userAgent);
        Document started = app.post("/index.php/login/v2").ok();
        stage.as("priya").ok("POST", "drive/account/devices", "Request",
                started.text("login").orElseThrow().split("#connect/")[1]);
        String token = started.get("poll", Document.class).orElseThrow().text("token").orElseThrow();
        TestClient device = app.basic(app.post("/index.php/login/v2/poll?token=" + token).one("appPassword"));
        device.get("/ocs/v2.php/cloud/user", "OCS-APIRequest", "true").is(200);
        return device;
    }

    private byte[] alert() throws IOException {
        TestClient jonas = stage.as("jonas");
        TestClient script = TestClient.of(stage.demo()).basic(jonas.ok("POST", "drive/account/credentials", "Kind",
                "app-password", "Name", "Photo script").text("Secret").orElseThrow());
        for (int number = 0; number <= 50; number++) {
            jonas.write("/api/drive/files/jonas/Scans/" + number + ".txt", "The first text");
            script.write("/api/drive/files/jonas/Scans/" + number + ".txt", "Damaged");
        }
        Awaitility.await().until(() -> !jonas.get("drive/account/news").all("Alerts.Id").isEmpty());
        // Later pictures show the overview.
        stage.as("mara").ok("DELETE", "admin/alerts/" + jonas.get("drive/account/news").one("Alerts.Id"));
        return page.open("jonas", "/drive/").click("News").see("Photo script").dialog();
    }

    /** Shows a copy to the drive, and its check. A local folder stands in for the old server. */
    private byte[] move(String folder, String drive, String copy, String check) throws Exception {
        stage.terminal("rclone config create old alias remote=old", "rclone config create drive " + drive);
        return page.terminal(stage.terminal(copy, check, "rclone ls drive:" + folder));
    }

    private byte[] collect() throws IOException {
        TestClient mara = stage.as("mara");
        mara.put("drive/files/mara/Applications/", "");
        String link = mara.ok("POST", "drive/shares", "Kind", "link", "Space", "mara", "Path", "Applications/",
                "Rights", List.of("add")).text("Url").orElseThrow();
        List<String> files = new ArrayList<>();
        for (String name : List.of("Curriculum vitae.pdf", "References.pdf")) {
            files.add(Files.write(stage.home().resolve(name), new byte[9_000 * name.length()]).toString());
        }
        return page.visit(link).fill("sender", "Lena Fischer").upload("share-input", files)
                .see("Added · 180 kB", "Added · 126 kB").size(900, 730).window();
    }

    private byte[] rewind() throws IOException, InterruptedException {
        Thread.sleep(1_000);  // the field takes whole seconds
        String before = LocalDateTime.now().format(DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss"));
        TestClient jonas = stage.as("jonas").under("/api/drive/files/marketing/");
        jonas.post("Campaigns/?trash");
        jonas.put("Press%20release.md", "Overwritten by mistake");
        jonas.post("Catalogue.pdf?move=Untitled.pdf");
        return page.open("mara", "/drive/#files/marketing/").click("Rewind").click("Enter an exact time")
                .fill("moment", before).click("Continue").see("You can undo").dialog();
    }

    private byte[] undo() throws IOException {
        TestClient priya = stage.as("priya").under("/api/drive/files/");
        List<String> files = List.of("priya/Notes.txt", "priya/Travel.txt", "marketing/Slogans.txt",
                "marketing/Schedule.txt", "marketing/Contacts.txt", "marketing/Budget.txt");
        files.forEach(file -> priya.put(file, "The first text").is(201));
        TestClient laptop = connectDevice("priya-desktop (Desktop Client - Windows)").under("/api/drive/files/");
        files.forEach(file -> laptop.write(file, "Encrypted"));
        laptop.put("marketing/Ransom.txt", "Pay").is(201);
        stage.as("mara").under("/api/drive/files/").write("marketing/Schedule.txt", "Written anew");
        return page.open("priya", "/account/#devices").click("Undo changes: priya-desktop").click("Before")
                .see("Schedule.txt", "You can take").dialog();
    }
}
