package apidrive.backup.nextcloud.people;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

import apidrive.backup.nextcloud.source.Report;
import apidrive.backup.nextcloud.source.Target;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.common.wire.Document;
import apidrive.directory.people.imported.KnownAccount;
import apidrive.http.FileUrl;

/** Gives password links to the people whose passwords have not arrived. */
final class Invitations {
    private static final Report.Reason MAILED = new Report.Reason(
            "These people got a password link by e-mail.", "It works for a week. A later run replaces it after that.");

    private Invitations() {
    }

    /** The links that the drive cannot mail go into a file that only this user can read, because output is logged. */
    static void send(Target target, List<KnownAccount> people, Report report) throws InterruptedException {
        try {
            sendAll(target, people, report);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "cannot write the file for password links: " + e.getMessage());
        }
    }

    private static void sendAll(Target target, List<KnownAccount> people, Report report)
            throws IOException, InterruptedException {
        Path file = Files.createTempFile("apidrive-password-links-", ".txt");
        Report.Reason inFile = new Report.Reason("The password links of these people are in " + file + ".",
                "Give each person their link, which works for a week, and then delete the file.");
        for (KnownAccount person : people) {
            String route = "/api/admin/accounts/" + FileUrl.encoded(person.name());
            Document link = person.email().isEmpty() ? target.send("POST", route + "/password-link", new Document())
                    : target.send("POST", route + "/invitation",
                            new Document().with("Email", person.email().get()).with("SendsMail", true));
            boolean isMailed = link.text("SentTo").isPresent();
            if (!isMailed) {
                Files.write(file, List.of(person.name() + "\t" + link.text("Url").orElseThrow()),
                        StandardOpenOption.APPEND);
            }
            report.add(isMailed ? MAILED : inFile, person.name());
        }
        if (Files.size(file) == 0) {
            Files.delete(file);
        }
    }
}
