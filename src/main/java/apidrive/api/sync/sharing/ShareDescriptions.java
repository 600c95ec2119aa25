package apidrive.api.sync.sharing;

import java.net.URI;
import java.net.URLConnection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

import apidrive.api.sync.SyncCall;
import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.features.share.Share;
import apidrive.directory.features.share.ShareAccess;
import apidrive.directory.features.share.Shares;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.protocols.sync.PersonalTree;
import apidrive.directory.protocols.sync.ShareType;

/** Describes shares to one person. For one request; not thread-safe. */
final class ShareDescriptions {
    /** Without it, the Android app shows downloads as forbidden, and asks for that with the next change. */
    private static final String ALLOWS_DOWNLOADS = """
            [{"scope":"permissions","key":"download","value":true}]""";

    private final Shares shares;
    private final Accounts accounts;
    private final URI url;
    private final PersonalTree tree;
    private final SyncCall call;
    private final ShareAccess access;
    private final Map<UUID, Optional<Account>> byId = new HashMap<>();
    private final Map<String, Optional<Account>> byName = new HashMap<>();

    ShareDescriptions(Shares shares, Accounts accounts, URI url, PersonalTree tree, SyncCall call) {
        this.call = call;
        this.shares = shares;
        this.accounts = accounts;
        this.url = url;
        this.tree = tree;
        this.access = shares.accessOf(tree.caller());
    }

    /** Is empty if the file is not in the person's tree. The Android app needs {@code id} before the other members. */
    Optional<Document> describe(Share share, boolean isReceived) {
        return tree.pathOf(share.path()).map(path -> {
            Optional<Account> creator = share.creator().flatMap(id -> byId.computeIfAbsent(id, accounts::findById));
            String space = share.path().space();
            Document document = new Document().with("id", String.valueOf(share.number()))
                    .with("permissions", Permissions.of(share.rights()))
                    .with("can_edit", !isReceived && access.mayChange(share))
                    .with("can_delete", !isReceived).with("stime", share.createdAt().getEpochSecond())
                    .with("expiration", ShareForm.lastDay(share).map(day -> day + " 00:00:00").orElse(null))
                    .with("uid_owner", call.knownName(creator.map(Account::name).orElse(space)))
                    .with("displayname_owner", share.createdBy()).with("uid_file_owner", call.knownName(space))
                    .with("displayname_file_owner", account(space).map(Account::displayName).orElse(space))
                    .with("note", share.presentation().note()).with("label", share.presentation().label())
                    .with("hide_download", share.presentation().hidesDownload() ? 1 : 0)
                    .with("attributes", ALLOWS_DOWNLOADS);
            addFile(document, share, "/" + path.replaceFirst("/\\z", ""));
            return share.link().isPresent() ? addLink(document, share) : addRecipient(document, share);
        });
    }

    private static void addFile(Document document, Share share, String path) {
        boolean isFolder = share.path().isFolder();
        String mediaType = isFolder ? "httpd/unix-directory"
                : Objects.requireNonNullElse(URLConnection.guessContentTypeFromName(path), "application/octet-stream");
        document.with("path", path).with("file_target", path).with("item_type", isFolder ? "folder" : "file")
                .with("item_source", share.entry().entry()).with("file_source", share.entry().entry())
                .with("mimetype", mediaType);
    }

    /** The desktop app reads from {@code share_with} whether there is a password. */
    private Document addLink(Document document, Share share) {
        String password = share.hasPassword() ? ShareForm.SAME_PASSWORD : null;
        document.with("share_type", ShareType.LINK.number()).with("password", password).with("share_with", password);
        shares.secret(share, access.caller())
                .ifPresent(secret -> document.with("token", secret).with("url", url + "/s/" + secret));
        return document;
    }

    /** Has no {@code url}, not even an empty one: the Android app would take the share for a link. */
    private Document addRecipient(Document document, Share share) {
        Optional<Account> recipient = share.with().filter(_ -> Subjects.isAccount(share.subject()))
                .flatMap(this::account);
        String other = "(" + share.kind() + share.with().map(with -> ": " + with).orElse("") + ")";
        return document.with("share_type", recipient.map(ShareType::of).orElse(ShareType.GROUP).number())
                .with("share_with", recipient.map(Account::name).orElse(other))
                .with("share_with_displayname", recipient.map(Account::displayName).orElse(other));
    }

    private Optional<Account> account(String name) {
        return byName.computeIfAbsent(name, accounts::findByName);
    }
}
