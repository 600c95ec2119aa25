package apidrive.backup.intake;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

import apidrive.api.admin.QueryParameters;
import apidrive.common.sql.PageLimit;
import apidrive.common.tree.Label;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.imported.ImportedFiles;
import apidrive.directory.files.rows.ImportedRows.Source;
import apidrive.directory.files.version.FileStat;
import apidrive.directory.files.version.MediaTypes;
import apidrive.directory.files.version.Precondition;
import apidrive.drive.upload.Destination;
import apidrive.drive.upload.Upload;
import apidrive.http.Drives;
import apidrive.http.Fields;
import apidrive.http.LazyBody;
import apidrive.object.write.UploadPreconditions;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;

/** Takes the files, versions and trash of one space from a Nextcloud. An {@code id} is a file id of that Nextcloud. */
@Path("/api/admin/import/files/{instance}/{space}")
@Produces(Format.JSON_TYPE)
public final class FileImportResource {
    private static final PageLimit PAGE = PageLimit.ofAnswer(2_000);

    private final ImportedFiles files;
    private final Drives drives;

    public FileImportResource(ImportedFiles files, Drives drives) {
        this.files = files;
        this.drives = drives;
    }

    /** Returns the entries of a space and its trash that follow the one with this parent and key; none at the end. */
    @GET
    public Document list(@PathParam("instance") String instance, @PathParam("space") String space,
            @QueryParam("parent") @DefaultValue("0") String parent, @QueryParam("key") @DefaultValue("") String key) {
        ImportedFiles.Page page = files.list(space, instance, QueryParameters.number("parent", parent), key, PAGE);
        return new Document().with("Top", page.top())
                .with("Entries", page.entries().stream().map(FileImportResource::document).toList());
    }

    /** Stores the body as the next version of a file, whatever the quota. Dates are in seconds since 1970. */
    @PUT
    @Path("{id}")
    public void write(@PathParam("instance") String instance, @PathParam("space") String space,
            @PathParam("id") String id, @QueryParam("path") @DefaultValue("") String path,
            @QueryParam("place") @DefaultValue("") String place, @QueryParam("state") @DefaultValue("") String state,
            @QueryParam("modified") String modified, @QueryParam("created") String created,
            @QueryParam("author") String author, @Context HttpServletRequest request) throws IOException {
        FilePath file = FilePath.parse(space, path);
        Source source = source(instance, id, place);
        Label label = new Label(MediaTypes.ofName(file.name()), Optional.of(file.name()));
        Upload upload = new Upload(new LazyBody(request), request.getContentLengthLong(), label, Map.of(),
                UploadPreconditions.NONE, new FileStat(time(modified), Optional.empty(), time(created)));
        drives.of(Caller.IMPORT, request).store(new Destination(space, Long.MAX_VALUE, () -> { }), upload)
                .commit(draft -> {
                    files.put(file, draft, source, state, Optional.ofNullable(author));
                    return null;
                });
    }

    /**
     * Creates the folder {@code Path}, or moves a file or folder there if the body has {@code From}. Without
     * {@code Place}, what is moved does not come from Nextcloud.
     */
    @POST
    @Path("{id}/place")
    @Consumes(Format.JSON_TYPE)
    public void place(@PathParam("instance") String instance, @PathParam("space") String space,
            @PathParam("id") String id, Document body) throws IOException {
        Fields fields = new Fields(body).only("Path", "Place", "From");
        FilePath path = FilePath.parse(space, fields.required("Path"));
        Optional<Source> source = fields.text("Place").map(place -> source(instance, id, place));
        if (fields.text("From").isPresent()) {
            drives.withoutUploads(Caller.IMPORT)
                    .move(FilePath.parse(space, fields.required("From")), path, Precondition.NONE, false);
        }
        source.ifPresent(known -> files.place(path, known));
    }

    /**
     * Moves {@code Path} to the trash, or deletes it with its versions if {@code IsForGood}. With {@code FormerPath},
     * the trash shows that path, time and person.
     */
    @POST
    @Path("{id}/trash")
    @Consumes(Format.JSON_TYPE)
    public void trash(@PathParam("instance") String instance, @PathParam("space") String space,
            @PathParam("id") String id, Document body) {
        Fields fields = new Fields(body).only("Path", "Place", "FormerPath", "DeletedAt", "DeletedBy", "IsForGood");
        FilePath path = FilePath.parse(space, fields.required("Path"));
        if (fields.flag("IsForGood").orElse(false)) {
            drives.withoutUploads(Caller.IMPORT).delete(path, Precondition.NONE, true);
            return;
        }
        Optional<FilePath> former = fields.text("FormerPath").map(text -> FilePath.parse(space, text));
        if (former.isPresent() && (former.get().isTop() || former.get().isFolder() != path.isFolder())) {
            throw MALFORMED.because("FormerPath must name a folder for a folder, and a file for a file");
        }
        files.trash(path, source(instance, id, fields.required("Place")), former.map(formerPath ->
                new ImportedFiles.Deletion(formerPath, Fields.time("DeletedAt", fields.required("DeletedAt")),
                        fields.text("DeletedBy"))));
    }

    private static Source source(String instance, String id, String place) {
        return new Source(instance, QueryParameters.number("id", id), place);
    }

    private static Optional<Instant> time(String seconds) {
        return Optional.ofNullable(seconds).flatMap(FileStat::parseSeconds);
    }

    private static Document document(ImportedFiles.Listed listed) {
        Document entry = new Document().with("Entry", listed.entry()).with("Parent", listed.parent())
                .with("Key", listed.key()).with("Sha256", listed.sha256().map(Object::toString).orElse(null));
        listed.origin().ifPresent(origin -> entry.with("FileId", origin.fileId()).with("Place", origin.place())
                .with("State", origin.state()).with("Modified", origin.mtime()).with("IsChanged", origin.isChanged()));
        return entry;
    }
}
