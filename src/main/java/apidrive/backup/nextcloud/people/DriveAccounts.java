package apidrive.backup.nextcloud.people;

import java.util.ArrayList;
import java.util.List;

import apidrive.backup.intake.PeopleDocuments;
import apidrive.backup.nextcloud.source.Target;
import apidrive.common.wire.Document;
import apidrive.directory.people.imported.KnownAccount;
import apidrive.http.Fields;
import apidrive.http.FileUrl;

/** All accounts and groups that the drive has, and the {@link KnownAccount#issuers} of its providers. */
record DriveAccounts(List<KnownAccount> accounts, List<String> issuers) {

    /** {@code route} is the path of the people of one Nextcloud. */
    static DriveAccounts read(Target target, String route) throws InterruptedException {
        List<KnownAccount> accounts = new ArrayList<>();
        Document page = target.get(route);
        while (!page.documents("Accounts").isEmpty()) {
            page.documents("Accounts").forEach(account -> accounts.add(PeopleDocuments.knownAccount(account)));
            page = target.get(route + "?after=" + FileUrl.encoded(accounts.getLast().name()));
        }
        return new DriveAccounts(accounts, new Fields(page).texts("Issuers").orElseThrow());
    }
}
