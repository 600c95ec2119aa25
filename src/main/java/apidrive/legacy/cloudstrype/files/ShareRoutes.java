package apidrive.legacy.cloudstrype.files;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

import apidrive.common.sql.Page;
import apidrive.common.sql.PageLimit;
import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.features.share.Share;
import apidrive.directory.features.share.Shares;
import apidrive.http.Answer;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.Input;
import apidrive.legacy.cloudstrype.Route;

/** Shares files and folders with users and groups, who reach them by uid. */
record ShareRoutes(FilesParts parts, Locator locator) {
    private static final String SHARES = "/api/v1/me/shares";
    private static final String ID = "/(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})";

    List<Route> routes() {
        return List.of(
                Route.of("POST", Locator.ENTRY + "/share", this::create),
                Route.of("GET", SHARES, call -> list(call, (after, limit) ->
                        parts.shares().given(call.caller(), after, limit))),
                Route.of("GET", SHARES + "/received", call -> list(call, (after, limit) ->
                        parts.shares().received(call.caller(), after, limit))),
                Route.of("DELETE", SHARES + ID, this::delete));
    }

    private Answer create(Call call) {
        FilePath path = locator.path(call);
        Input input = Input.of(call);
        Account recipient = parts.accounts().get(input.required("username"));
        Rights rights = new Rights(input.texts("rights").orElse(List.of(Right.READ.text()))
                .stream().map(Right::parse).collect(Collectors.toSet()));
        Share share = parts.shares().create(new Shares.Grant(path, rights, Optional.empty()),
                Subjects.account(recipient.id()), call.caller());
        return call.answer(201, document(share));
    }

    private Answer delete(Call call) {
        call.identity().requireAccount();
        parts.shares().delete(UUID.fromString(call.group(1)), call.caller());
        return Answer.of(204);
    }

    private static Answer list(Call call, BiFunction<UUID, PageLimit, Page<Share>> pageAfter) {
        call.identity().requireAccount();
        return call.ok(Share.stream(pageAfter).filter(share -> share.kind().equals("account"))
                .map(ShareRoutes::document));
    }

    private static Document document(Share share) {
        return new Document().with("id", share.id().toString()).with("uid", Uids.of(share.entry()))
                .with("is_dir", share.path().isFolder()).with("owner", share.path().space())
                .with("path", EntryDocuments.path(share.path())).with("username", share.with().orElse(null))
                .with("rights", share.rights().texts());
    }
}
