package apidrive.api.sync.sharing;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;
import static apidrive.common.problem.Problem.TOO_LARGE;

import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.api.sync.SyncCall;
import apidrive.api.sync.SyncRoutes;
import apidrive.api.sync.ocs.Ocs;
import apidrive.common.sql.Database;
import apidrive.common.sql.Page;
import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.features.share.Share;
import apidrive.directory.features.share.ShareQueries;
import apidrive.directory.features.share.ShareUpdates;
import apidrive.directory.features.share.Shares;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.protocols.sync.PersonalTree;
import apidrive.directory.protocols.sync.ShareType;
import apidrive.http.Answer;
import apidrive.http.form.Form;

/** Lists, creates, changes and deletes shares. The apps name a share by its {@link Share#number}. Thread-safe. */
public final class ShareRoutes implements SyncRoutes {
    private static final String PATH = "/ocs/apps/files_sharing/api/v1/shares";

    private final Database database;
    private final Shares shares;
    private final ShareUpdates updates;
    private final ShareQueries queries;
    private final Accounts accounts;
    private final URI url;
    private final InstantSource clock;

    /** Links begin with {@code url}. */
    public ShareRoutes(Database database, Shares shares, ShareUpdates updates, URI url, InstantSource clock) {
        this.database = database;
        this.shares = shares;
        this.updates = updates;
        this.queries = new ShareQueries(database);
        this.accounts = new Accounts(database);
        this.url = url;
        this.clock = clock;
    }

    @Override
    public Map<String, Route> routes() {
        return Map.of(PATH, this::all, PATH + "/*", this::one);
    }

    private Answer all(SyncCall call) {
        call.requireMethod("GET", "POST");
        PersonalTree tree = new PersonalTree(database, call.caller());
        return Ocs.ok(call.http().getMethod().equals("GET") ? list(Form.query(call.http()), tree, call)
                : describe(create(ShareForm.read(call.http()), tree), tree, call), call.http());
    }

    private Answer one(SyncCall call) {
        call.requireMethod("GET", "PUT", "DELETE");
        PersonalTree tree = new PersonalTree(database, call.caller());
        Share share = queries.byNumber(number(call.path().substring(PATH.length() + 1)), tree.caller());
        return Ocs.ok(switch (call.http().getMethod()) {
            case "GET" -> List.of(describe(share, tree, call));
            case "PUT" -> describe(updates.update(share,
                    ShareForm.read(call.http()).update(share, clock.instant()), tree.caller()), tree, call);
            default -> {
                shares.delete(share.id(), tree.caller());
                yield List.of();
            }
        }, call.http());
    }

    /** The apps ask for no further page, and would take the first for all shares. */
    private List<Document> list(Form query, PersonalTree tree, SyncCall call) {
        Caller caller = tree.caller();
        Optional<FilePath> path = query.text("path").filter(text -> !text.isEmpty()).map(text -> find(text, tree));
        boolean isReceived = isSet(query, "shared_with_me");
        Page<Share> page;
        if (isReceived) {
            page = shares.receivedIn(path.map(FilePath::space), caller, new UUID(0, 0), Shares.PAGE);
        } else if (path.isEmpty()) {
            page = queries.all(caller);
        } else {
            page = isSet(query, "subfiles") ? queries.inFolder(path.get(), caller) : queries.of(path.get(), caller);
        }
        if (page.hasMore()) {
            throw TOO_LARGE.because("these are too many shares for an app; the browser shows them all");
        }
        ShareDescriptions descriptions = new ShareDescriptions(shares, accounts, url, tree, call);
        return page.items().stream().filter(share -> !isReceived || path.map(share.path()::equals).orElse(true))
                .flatMap(share -> descriptions.describe(share, isReceived).stream()).toList();
    }

    private Share create(ShareForm form, PersonalTree tree) {
        ShareType type = form.type();
        Shares.Grant grant = form.grant(find(form.required("path"), tree), clock.instant());
        if (type == ShareType.LINK) {
            return shares.createLink(grant, form.password(), Optional.empty(), tree.caller());
        }
        if (form.password().isPresent()) {
            throw MALFORMED.because("only a link can have a password");
        }
        Account recipient = accounts.get(form.required("shareWith"));
        if (ShareType.of(recipient) != type) {
            throw NOT_FOUND.because(recipient.name() + " is not a " + (recipient.isGroup() ? "person" : "group"));
        }
        return shares.create(grant, Subjects.account(recipient.id()), tree.caller());
    }

    private Document describe(Share share, PersonalTree tree, SyncCall call) {
        return new ShareDescriptions(shares, accounts, url, tree, call).describe(share, false)
                .orElseThrow(() -> NOT_FOUND.because("the shared file is no longer among your files"));
    }

    private static FilePath find(String path, PersonalTree tree) {
        return tree.get(path.replaceFirst("^/", "")).resource().path();
    }

    private static boolean isSet(Form query, String name) {
        return query.text(name).filter("true"::equals).isPresent();
    }

    private static int number(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw NOT_FOUND.because("there is no such share", e);
        }
    }
}
