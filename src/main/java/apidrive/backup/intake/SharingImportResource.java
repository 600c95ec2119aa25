package apidrive.backup.intake;

import static apidrive.common.problem.Problem.MALFORMED;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.api.admin.AuditedActions;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.features.mount.Mount;
import apidrive.directory.features.mount.Mounts;
import apidrive.directory.features.share.Presentation;
import apidrive.directory.features.share.Share;
import apidrive.directory.features.share.Shares;
import apidrive.directory.files.change.Directory;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.sharing.ImportedItem;
import apidrive.directory.people.sharing.ItemAdditions;
import apidrive.directory.people.sharing.ItemEnds;
import apidrive.http.Fields;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/** Lists, adds and ends the {@linkplain ImportedItem items} with which an import shares files as Nextcloud did. */
@Path("/api/admin/import/sharing")
@Produces(Format.JSON_TYPE)
public final class SharingImportResource {
    private final Directory directory;
    private final Database database;
    private final Supplier<MasterKey> key;
    private final AuditedActions audited;

    public SharingImportResource(Directory directory, Database database, Supplier<MasterKey> key, Audit audit) {
        this.directory = directory;
        this.database = database;
        this.key = key;
        this.audited = new AuditedActions(audit);
    }

    /** Returns a page of the items. {@code after} is {@code Next} of the page before. */
    @GET
    public Document items(@QueryParam("instance") @DefaultValue("") String instance,
            @QueryParam("after") @DefaultValue("") String after) {
        List<ImportedItem.Listed> page = ImportedItem.list(database, instance, after);
        return new Document().with("Items", page.stream().map(item -> new Document().with("Key", item.key())
                        .with("Version", item.version()).with("Space", item.owner())).toList())
                .with("Next", page.size() < ImportedItem.PAGE ? null : page.getLast().key());
    }

    /** Adds each item that has a version, ends each other one, and returns those that the drive has refused. */
    @POST
    @Consumes(Format.JSON_TYPE)
    public Document change(Document body, @Context HttpServletRequest request) {
        Caller caller = AccessFilter.admin(request);
        Fields fields = new Fields(body).only("Instance", "Items");
        String instance = fields.required("Instance");
        List<Document> items = fields.objects("Items").orElse(List.of());
        return new Document().with("Refused", audited.call(caller.actor(), "import-sharing",
                instance + " items=" + items.size(),
                () -> items.stream().flatMap(item -> refusal(instance, new Fields(item), caller).stream()).toList()));
    }

    /** Returns the mounts that the sync apps show to these people; none for a disabled account. */
    @GET
    @Path("mounts")
    public Document mounts(@QueryParam("account") List<String> names, @Context HttpServletRequest request) {
        String client = AccessFilter.admin(request).client();
        return new Document().with("Mounts", names.stream()
                .flatMap(name -> new Accounts(database).findByName(name).stream())
                .filter(account -> !account.isDisabled() && !account.isGroup())
                .flatMap(person -> shownMounts(person, client)).toList());
    }

    private Stream<Document> shownMounts(Account person, String client) {
        Caller caller = new Caller(person.name(), client, false, Optional.of(person.id()), Optional.empty(),
                List.of());
        return Mounts.of(database, caller).all().stream().filter(mount -> mount.state() == Mount.State.SHOWN)
                .map(mount -> new Document().with("Account", person.name()).with("Holder", mount.folder().space())
                        .with("Place", mount.folder() + mount.name())
                        .with("Space", mount.target().orElseThrow().space())
                        .with("Name", mount.target().orElseThrow().key().orElse("")));
    }

    private Optional<Document> refusal(String instance, Fields item, Caller caller) {
        ImportedItem.Id id = new ImportedItem.Id(instance, item.required("Key"));
        try {
            item.text("Version").ifPresentOrElse(
                    version -> add(new ItemAdditions(directory, database, id, version, caller), item),
                    () -> new ItemEnds(directory, database, caller).end(id, item.flag("IsReplaced").orElse(false)));
            return Optional.empty();
        } catch (ProblemException e) {
            if (!e.problem().isRefusal()) {
                throw e;
            }
            return Optional.of(new Document().with("Key", id.key()).with("Reason", e.detail()));
        }
    }

    private void add(ItemAdditions add, Fields item) {
        if (add.isDone()) {
            return;
        }
        switch (ImportedItem.Kind.of(add.id().key())) {
            case TEAM -> add.team(item.required("Name"), item.text("Space").map(_ -> path(item)));
            case MOUNT -> add.mount(path(item), FilePath.parse(item.required("Account"), item.required("Place")),
                    item.flag("IsDeclined").orElse(false));
            case MEMBER -> add.member(item.required("Space"), item.required("Account"),
                    GroupRole.parse(item.required("Role")));
            case SHARE -> add.share(share(item));
            case FAVOURITE -> add.favourite(item.required("Account"), path(item));
            case TAG -> add.tag(path(item), item.required("Tag"));
            case QUOTA -> add.quota(item.required("Space"), item.number("Bytes", 0, Long.MAX_VALUE)
                    .orElseThrow(() -> MALFORMED.because("Bytes is missing")));
        }
    }

    private ItemAdditions.OldShare share(Fields item) {
        Optional<ItemAdditions.OldLink> link = item.text("Secret").map(secret -> new ItemAdditions.OldLink(secret,
                new Share.Link(key.get().encrypt(secret), item.text("PasswordHash"),
                        item.number("MaxDownloads", 1, Integer.MAX_VALUE).map(Long::intValue), 0, false)));
        Rights rights = new Rights(item.texts("Rights").orElse(List.of()).stream().map(Right::parse)
                .collect(Collectors.toSet()));
        Presentation shown = Presentation.NONE
                .with(new Presentation.Edit(item.text("Note"), item.text("Label"), item.flag("HidesDownload")));
        Optional<Instant> end = item.text("EndsAt").map(text -> Fields.time("EndsAt", text));
        return new ItemAdditions.OldShare(new Shares.Grant(path(item), rights, end, shown),
                item.required("Creator"), Fields.time("CreatedAt", item.required("CreatedAt")),
                link.isPresent() ? Optional.empty() : Optional.of(item.required("Account")), link);
    }

    private static FilePath path(Fields item) {
        return FilePath.parse(item.required("Space"), item.required("Path"));
    }
}
