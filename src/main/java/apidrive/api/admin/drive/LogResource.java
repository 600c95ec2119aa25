package apidrive.api.admin.drive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import apidrive.api.admin.QueryParameters;
import apidrive.api.files.FileDocuments;
import apidrive.common.name.Printable;
import apidrive.common.sql.Database;
import apidrive.common.sql.PageLimit;
import apidrive.common.wire.Disposition;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.log.LogSearch;
import apidrive.directory.files.log.LoggedChange;
import apidrive.directory.files.log.ReadSearch;
import apidrive.directory.files.log.Slice;
import apidrive.directory.files.rewind.LogActors;
import apidrive.http.AbortedResponseFilter;
import apidrive.http.Answer;
import apidrive.http.Fields;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

/** Searches and exports the logs of changes and of reads, for all spaces. */
@Path("/api/admin")
public final class LogResource {
    private static final List<String> CHANGE_COLUMNS =
            List.of("At", "Space", "Actor", "Client", "Action", "Path", "OldPath", "Detail");
    private static final List<String> READ_COLUMNS =
            List.of("At", "Space", "Path", "FileId", "Actor", "CredentialId", "Credential", "Client");
    /** Where a spreadsheet would begin a formula: in some languages it splits cells at semicolons, even in quotes. */
    private static final Pattern FORMULA = Pattern.compile("(?<=^|;)(?=[\\p{Z}\"]*+[-=+@－＝＋＠])");

    private final LogSearch log;
    private final ReadSearch reads;
    private final Database database;

    public LogResource(Database database, ReadSearch reads) {
        this.log = new LogSearch(database);
        this.reads = reads;
        this.database = database;
    }

    /** Returns at most {@code limit} rows (1 to 1,000), newest first. A page that is not the last may be empty. */
    @GET
    @Path("changes")
    @Produces(Format.JSON_TYPE)
    public Document page(@QueryParam("limit") @DefaultValue("50") String limit, @Context UriInfo url) {
        Slice<LogSearch.Match> found =
                log.find(filter(url), text(url, "after"), PageLimit.ofAnswer(QueryParameters.limit(limit)));
        LogActors actors =
                LogActors.of(database, found.items().stream().map(LogSearch.Match::change).toList(), _ -> true);
        return FileDocuments.slice(found, match -> describe(match, actors));
    }

    /** Streams all rows that match as CSV (RFC 4180). A slow client holds no connection to the database. */
    @GET
    @Path("changes.csv")
    public Response export(@Context UriInfo url, @Context HttpServletRequest request) {
        LogSearch.Filter filter = filter(url);
        return csv("changes.csv", CHANGE_COLUMNS, after -> log.find(filter, after, PageLimit.STREAMED),
                LogResource::cells, request);
    }

    /** Returns at most {@code limit} reads (1 to 1,000), newest first. A page that is not the last may be empty. */
    @GET
    @Path("reads")
    @Produces(Format.JSON_TYPE)
    public Document reads(@QueryParam("limit") @DefaultValue("50") String limit, @Context UriInfo url) {
        PageLimit size = PageLimit.ofAnswer(QueryParameters.limit(limit));
        return FileDocuments.slice(reads.find(readFilter(url), text(url, "after"), size), FileDocuments::read);
    }

    /** Streams all reads that match as CSV (RFC 4180). */
    @GET
    @Path("reads.csv")
    public Response exportReads(@Context UriInfo url, @Context HttpServletRequest request) {
        ReadSearch.Filter filter = readFilter(url);
        return csv("reads.csv", READ_COLUMNS, after -> reads.find(filter, after, PageLimit.STREAMED),
                LogResource::readCells, request);
    }

    private static <T> Response csv(String name, List<String> columns, Function<Optional<String>, Slice<T>> search,
            Function<T, List<String>> cells, HttpServletRequest request) {
        Slice<T> first = search.apply(Optional.empty());
        return Answer.of(200).with("Content-Type", "text/csv" + Answer.CHARSET)
                .with("Content-Disposition", Disposition.of(true, Optional.of(name)))
                .body(out -> AbortedResponseFilter.guard(request, "export of the log",
                        () -> write(columns, first, search, cells, out)))
                .toResponse();
    }

    private static <T> void write(List<String> columns, Slice<T> first, Function<Optional<String>, Slice<T>> search,
            Function<T, List<String>> cells, OutputStream bytes) throws IOException {
        Writer out = new BufferedWriter(new OutputStreamWriter(bytes, UTF_8));
        out.write('\uFEFF' + line(columns));  // without the byte order mark, Excel does not read UTF-8
        for (Slice<T> slice = first; ; slice = search.apply(slice.next())) {
            for (T row : slice.items()) {
                out.write(line(cells.apply(row)));
            }
            out.flush();
            if (slice.next().isEmpty()) {
                return;
            }
        }
    }

    private static List<String> readCells(ReadSearch.Read read) {
        return List.of(read.at().toString(), read.space().orElse(""), read.path(), Long.toString(read.file()),
                read.actor(), read.credential().map(UUID::toString).orElse(""), read.credentialName().orElse(""),
                read.client());
    }

    private static List<String> cells(LogSearch.Match match) {
        LoggedChange change = match.change();
        return List.of(change.at().toString(), match.space().orElse(""), change.actor().orElseThrow(), match.client(),
                change.action().text(), change.path().orElseThrow(), change.oldPath().orElse(""),
                change.detail().orElse(""));
    }

    private static String line(List<String> cells) {
        return cells.stream().map(cell -> FORMULA.matcher(Printable.of(cell)).replaceAll("'").replace("\"", "\"\""))
                .collect(Collectors.joining("\",\"", "\"", "\"\r\n"));
    }

    private static Document describe(LogSearch.Match match, LogActors actors) {
        boolean hasHistory = match.space().filter(space -> !FilePath.isPublic(space)).isPresent();
        return FileDocuments.activity(match.change(), hasHistory ? actors : LogActors.NONE)
                .with("Space", match.space().orElse(null)).with("Client", match.client());
    }

    private static LogSearch.Filter filter(UriInfo url) {
        return new LogSearch.Filter(text(url, "space"), text(url, "actor"), text(url, "action"),
                text(url, "path").orElse(""), time(url, "from"), time(url, "until"));
    }

    private static ReadSearch.Filter readFilter(UriInfo url) {
        return new ReadSearch.Filter(text(url, "actor"), text(url, "credential").map(Fields::id),
                text(url, "link").map(Fields::id), text(url, "space"), text(url, "path").orElse(""),
                text(url, "file").map(id -> QueryParameters.number("file", id)), time(url, "from"),
                time(url, "until"));
    }

    private static Optional<String> text(UriInfo url, String name) {
        return Optional.ofNullable(url.getQueryParameters().getFirst(name)).filter(value -> !value.isEmpty());
    }

    private static Optional<Instant> time(UriInfo url, String name) {
        return text(url, name).map(value -> Fields.time(name, value));
    }
}
