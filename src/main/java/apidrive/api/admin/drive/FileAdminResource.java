package apidrive.api.admin.drive;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import apidrive.api.admin.AuditedActions;
import apidrive.api.admin.CachedQuery;
import apidrive.api.admin.QueryParameters;
import apidrive.api.files.FileDocuments;
import apidrive.common.sql.Database;
import apidrive.common.sql.PageLimit;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.listing.Listing;
import apidrive.directory.files.version.Precondition;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/** The spaces of the directory, with their files and folders. */
@Path("/api/admin")
@Produces(Format.JSON_TYPE)
public final class FileAdminResource {
    private static final String NAMES = "SELECT name FROM directory.space ORDER BY name";
    private static final String USAGE = "SELECT name, files, bytes, in_trash FROM apidrive_view.spaces ORDER BY name";
    private static final String LEDGER = """
            SELECT name, quota, current_bytes, deleted_bytes, files, (SELECT max_files FROM directory.policy)
              FROM directory.space, directory.balance('space ' || space)""";

    private record Usage(String name, long files, long bytes, long inTrash) {
    }

    private record Balance(String name, Long quota, long used, long deleted, long fileCount, long maxFiles) {
    }

    private final Database database;
    private final Directory directory;
    private final Listing listing;
    private final CachedQuery<List<Usage>> usage;
    private final AuditedActions actions;

    /** {@code database} is the directory's database. */
    public FileAdminResource(Database database, Directory directory, Listing listing, Audit audit) {
        this.database = database;
        this.directory = directory;
        this.listing = listing;
        this.usage = new CachedQuery<>(this::countFiles);
        this.actions = new AuditedActions(audit);
    }

    /** Returns the names of the spaces. */
    @GET
    @Path("files")
    public Document spaces() {
        return new Document().with("Spaces", database.rows(NAMES, row -> row.getString(1)));
    }

    /** Returns the files, bytes and quota of each space. In a large directory the counts may be minutes old. */
    @GET
    @Path("spaces")
    public List<Document> usage() {
        Map<String, Balance> all = database.rows(LEDGER, row -> new Balance(row.getString(1),
                row.getObject(2, Long.class), row.getLong(3), row.getLong(4), row.getLong(5), row.getLong(6)))
                .stream().collect(Collectors.toMap(Balance::name, balance -> balance));
        return usage.result().stream().filter(space -> all.containsKey(space.name())).map(space -> {
            Balance balance = all.get(space.name());
            return new Document().with("Name", space.name()).with("Files", space.files()).with("Bytes", space.bytes())
                    .with("InTrash", space.inTrash()).with("Quota", balance.quota()).with("Used", balance.used())
                    .with("Deleted", balance.deleted()).with("FileCount", balance.fileCount())
                    .with("MaxFiles", balance.maxFiles());
        }).toList();
    }

    /** Returns a page of the folder {@code path}. An empty path is the top folder; other paths end in a slash. */
    @GET
    @Path("files/{space}")
    public Document page(@PathParam("space") String space, @QueryParam("path") @DefaultValue("") String path,
            @QueryParam("after") @DefaultValue("") String after, @QueryParam("limit") @DefaultValue("50") String limit,
            @Context HttpServletRequest request) {
        return FileDocuments.page(listing.page(FilePath.parse(space, path), AccessFilter.admin(request),
                new Listing.Query("", after, PageLimit.ofAnswer(QueryParameters.limit(limit)), false)),
                FileDocuments::entry, Entry::path);
    }

    /** Deletes a file with all its versions, or a folder with everything in it, bypassing the trash. */
    @DELETE
    @Path("files/{space}")
    public void delete(@PathParam("space") String space, @QueryParam("path") @DefaultValue("") String path,
            @Context HttpServletRequest request) {
        actions.run(AccessFilter.actor(request), "delete-file", space + "/" + path, () ->
                directory.delete(FilePath.parse(space, path), AccessFilter.admin(request), Precondition.NONE, true));
    }

    private List<Usage> countFiles() {
        return database.rows(USAGE,
                row -> new Usage(row.getString(1), row.getLong(2), row.getLong(3), row.getLong(4)));
    }
}
