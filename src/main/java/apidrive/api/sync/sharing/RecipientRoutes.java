package apidrive.api.sync.sharing;

import java.util.List;
import java.util.Map;

import apidrive.api.sync.SyncCall;
import apidrive.api.sync.SyncRoutes;
import apidrive.api.sync.ocs.Ocs;
import apidrive.common.wire.Document;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.share.Recipients;
import apidrive.directory.features.share.Recipients.Recipient;
import apidrive.directory.protocols.sync.ShareType;
import apidrive.http.Answer;
import apidrive.http.form.Form;

/** Suggests people and groups to share with, as the browser does. All suggestions are on the first page. */
public record RecipientRoutes(Recipients recipients) implements SyncRoutes {
    @Override
    public Map<String, Route> routes() {
        return Map.of("/ocs/apps/files_sharing/api/v1/sharees", this::search);
    }

    private Answer search(SyncCall call) {
        call.requireMethod("GET");
        Caller caller = call.caller();
        Form query = Form.query(call.http());
        String text = query.text("search").orElse("").strip();
        List<Recipient> found = !query.text("page").orElse("1").equals("1") ? List.of()
                : recipients.search(text).stream().filter(account -> !account.name().equals(caller.name())).toList();
        return Ocs.ok(byKind(found.stream().filter(account -> !account.isExact()).toList())
                .with("exact", byKind(found.stream().filter(Recipient::isExact).toList())), call.http());
    }

    /** The Android app fails unless the kinds that this server lacks are there too. */
    private static Document byKind(List<Recipient> found) {
        return new Document().with("users", describe(found, ShareType.PERSON))
                .with("groups", describe(found, ShareType.GROUP))
                .with("remotes", List.of()).with("remote_groups", List.of()).with("emails", List.of());
    }

    private static List<Document> describe(List<Recipient> found, ShareType type) {
        return found.stream().filter(account -> account.isGroup() == (type == ShareType.GROUP))
                .map(account -> new Document().with("label", account.displayName())
                .with("shareWithDisplayNameUnique", hasNamesake(account, found) ? account.name() : "")
                .with("value", new Document().with("shareType", type.number()).with("shareWith", account.name())))
                .toList();
    }

    /** The apps show the short name beside the label, which only helps to tell two people apart. */
    private static boolean hasNamesake(Recipient account, List<Recipient> found) {
        return found.stream().filter(other -> other.displayName().equals(account.displayName())).count() > 1;
    }
}
