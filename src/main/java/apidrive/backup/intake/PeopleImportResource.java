package apidrive.backup.intake;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.people.credential.ImportedPasswords;
import apidrive.directory.people.imported.ImportedAccounts;
import apidrive.directory.people.imported.ImportedDevices;
import apidrive.directory.people.imported.KnownAccount;
import apidrive.http.Bodies;
import apidrive.http.Fields;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/** Receives the people, groups and devices of a Nextcloud. Passwords and devices need a recent sign-in. */
@Path("/api/admin/import/people/{instance}")
@Produces(Format.JSON_TYPE)
public final class PeopleImportResource {
    private static final int MAX_BODY = 128 << 10;  // bytes; a person with 1,000 groups, or with all devices

    private final Database database;
    private final Supplier<MasterKey> masterKey;

    public PeopleImportResource(Database database, Supplier<MasterKey> masterKey) {
        this.database = database;
        this.masterKey = masterKey;
    }

    /** Returns a page of all accounts and groups of the drive, also of those that no import has brought. */
    @GET
    public Document list(@PathParam("instance") String instance, @QueryParam("after") String after) {
        List<KnownAccount> page = KnownAccount.after(database, instance, Objects.requireNonNullElse(after, ""));
        return new Document().with("Accounts", page.stream().map(PeopleDocuments::of).toList())
                .with("Issuers", KnownAccount.issuers(database));
    }

    @PUT
    @Path("account")
    public Document store(@PathParam("instance") String instance, @Context HttpServletRequest request)
            throws IOException {
        Audit.Actor actor = AccessFilter.recentActor(request);
        Fields fields = read(request);
        ImportedAccounts.Stored stored = new ImportedAccounts(database, instance).store(
                PeopleDocuments.sourceAccount(fields), fields.required("Name"),
                fields.flag("IsExisting").orElse(false), actor);
        return new Document().with("Account", stored.id().toString()).with("Name", stored.name())
                .with("IsComplete", stored.isComplete());
    }

    @PUT
    @Path("quota")
    public Document setQuota(@PathParam("instance") String instance, @Context HttpServletRequest request)
            throws IOException {
        Fields fields = read(request);
        new ImportedAccounts(database, instance).setQuota(fields.required("Id"),
                fields.number("Quota", 0, Long.MAX_VALUE), AccessFilter.actor(request));
        return new Document();
    }

    @PUT
    @Path("devices")
    public Document replaceDevices(@PathParam("instance") String instance, @Context HttpServletRequest request)
            throws IOException {
        Audit.Actor actor = AccessFilter.recentActor(request);
        Fields fields = read(request);
        new ImportedDevices(new ImportedPasswords(database, masterKey.get()), instance).replace(fields.required("Id"),
                fields.objects("Devices").orElse(List.of()).stream().map(PeopleDocuments::device).toList(),
                fields.required("Secret"), actor);
        return new Document();
    }

    private static Fields read(HttpServletRequest request) throws IOException {
        return new Fields(Format.readSmallJson(Bodies.read(request.getInputStream(), -1, MAX_BODY)));
    }
}
