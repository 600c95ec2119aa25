package apidrive.api.admin.drive;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;

import apidrive.api.admin.AuditedActions;
import apidrive.api.admin.QueryParameters;
import apidrive.api.files.FileDocuments;
import apidrive.common.sql.Database;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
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

/**
 * The spaces of the directory, with their files and folders.
 *
 * @param database that of the directory
 */
@Path("/api/admin")
@Produces(Format.JSON_TYPE)
public record FileAdminResource(Database database, Directory directory, Listing listing, Audit audit) {
    private static final String NAMES = "SELECT name FROM directory.space WHERE name > ? ORDER BY name LIMIT ?";
    /** Reads only sums that are kept: the ledger, and the totals of the top folder and the trash. */
    private static final String USAGE = """
            SELECT name, quota, (SELECT max_files FROM directory.policy) AS max_files,
                   COALESCE((SELECT display_name FROM directory.account WHERE account = page.account),
                            name COLLATE "default") AS display_name, counted.*, balance.*
              FROM (SELECT * FROM directory.space WHERE name > ? ORDER BY name LIMIT ?) AS page,
                   directory.balance('space ' || space),
                   LATERAL (SELECT sum(files) FILTER (WHERE key = '/') AS live_files,
                                   sum(files) FILTER (WHERE key = 'trash/') AS trashed_files
                              FROM directory.entry, LATERAL (SELECT files FROM directory.total
                                                              WHERE space = page.space AND entry = entry.entry
                                                              LIMIT 1) AS below
                             WHERE space = page.space AND parent IS NULL) AS counted
             ORDER BY name""";

    /** Returns the names of the spaces. */
    @GET
    @Path("files")
    public Document spaces() {
        return new Document().with("Spaces", inPages(NAMES, row -> row.getString(1), name -> name));
    }

    /** Returns the files, bytes and quota of each space. The counts of files may be a few seconds old. */
    @GET
    @Path("spaces")
    public List<Document> usage() {
        return inPages(USAGE, FileAdminResource::describe, space -> space.text("Name").orElseThrow());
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
        new AuditedActions(audit).run(AccessFilter.actor(request), "delete-file", space + "/" + path, () ->
                directory.delete(FilePath.parse(space, path), AccessFilter.admin(request), Precondition.NONE, true));
    }

    /** Returns the rows of all spaces. {@code sql} takes the last name so far, and a limit. */
    private <T> List<T> inPages(String sql, Sql.Reader<T> reader, Function<T, String> name) {
        return Page.<T>stream(last -> database.inTransactionByIndex(connection -> {
            PageBuilder<T> page = new PageBuilder<>(PageLimit.STREAMED, space -> PageLimit.bytes(name.apply(space)));
            return page.read(connection, sql, reader, last.map(name).orElse(""), page.wanted());
        })).toList();
    }

    private static Document describe(ResultSet space) throws SQLException {
        return new Document().with("Name", space.getString("name")).with("Files", space.getLong("live_files"))
                .with("Bytes", space.getLong("stored_bytes")).with("InTrash", space.getLong("trashed_files"))
                .with("Quota", space.getObject("quota", Long.class)).with("Used", space.getLong("current_bytes"))
                .with("Deleted", space.getLong("deleted_bytes")).with("FileCount", space.getLong("files"))
                .with("MaxFiles", space.getLong("max_files")).with("DisplayName", space.getString("display_name"));
    }
}
