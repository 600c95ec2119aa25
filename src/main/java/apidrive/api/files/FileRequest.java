package apidrive.api.files;

import static apidrive.common.problem.Problem.MALFORMED;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.sql.PageLimit;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.listing.Listing;
import apidrive.directory.files.version.Precondition;
import apidrive.http.Answer;
import apidrive.http.ContentNegotiation;
import apidrive.http.Fields;
import apidrive.http.FileUrl;
import apidrive.http.KnownParameters;
import apidrive.http.auth.Authenticator;
import apidrive.http.download.ObjectResponder;
import jakarta.servlet.http.HttpServletRequest;

/** A request for a file or folder: its path, parameters and header fields. */
final class FileRequest {
    private static final int PAGE = 100;
    private static final int MAX_PAGE = 10_000;

    private final HttpServletRequest http;
    private final FilePath path;
    private final Map<String, String> query;

    /** Throws MALFORMED. */
    FileRequest(HttpServletRequest http, FilePath path) {
        this.http = http;
        this.path = path;
        this.query = FileUrl.query(http);
    }

    HttpServletRequest http() {
        return http;
    }

    FilePath path() {
        return path;
    }

    /** Returns the request as it was sent, but with the present name of its space. The caller must be known. */
    FileRequest withPresentName() {
        return new FileRequest(http, Authenticator.formerNames(http).present(path));
    }

    boolean has(String parameter) {
        return query.containsKey(parameter);
    }

    /** Throws MALFORMED if the request changes something, and has another parameter than these and {@code id}. */
    void allowOnly(String... parameters) {
        KnownParameters.require(http, Stream.concat(Stream.of(parameters), Stream.of("id")).toArray(String[]::new));
    }

    /** Reads a flag, which needs no value. Throws MALFORMED, so that {@code recursive=no} does not mean yes. */
    boolean isSet(String parameter) {
        return has(parameter) && switch (LowerCase.of(text(parameter))) {
            case "", "true", "1" -> true;
            case "false", "0" -> false;
            default -> throw MALFORMED.because(parameter + " must be true or false");
        };
    }

    String text(String parameter) {
        return query.getOrDefault(parameter, "");
    }

    /** Zero if the parameter is missing. */
    long number(String parameter) {
        return has(parameter) ? number(parameter, Long.MAX_VALUE) : 0;
    }

    /** Reads a parameter that is an id. Throws MALFORMED. */
    UUID uuid(String parameter) {
        try {
            return UUID.fromString(text(parameter));
        } catch (IllegalArgumentException e) {
            throw MALFORMED.because(parameter + " is not a UUID", e);
        }
    }

    /** Reads a parameter that is a time by RFC 3339, in microseconds as PostgreSQL has it. Throws MALFORMED. */
    Instant time(String parameter) {
        // A client that does not encode the plus sign of an offset sends a space.
        return Fields.time(parameter, text(parameter).replace(' ', '+')).truncatedTo(ChronoUnit.MICROS);
    }

    /** Reads the parameters of a folder's listing. */
    Listing.Query listing() {
        return new Listing.Query(text("prefix"), text("after"), limit(), isSet("recursive"));
    }

    /** Where a page ends. Without the parameter {@code limit}, a page of versions has as many as fit. */
    PageLimit limit() {
        int usual = has("versions") ? MAX_PAGE : PAGE;
        return PageLimit.ofAnswer(has("limit") ? Math.max(1, (int) number("limit", MAX_PAGE)) : usual);
    }

    /** The number of the last version on the previous page; above all numbers for the first page. */
    int afterVersion() {
        return has("after") ? (int) number("after", Integer.MAX_VALUE) : Integer.MAX_VALUE;
    }

    /** The number of the version that is asked for; empty for the current one. */
    Optional<Integer> version() {
        return has("version") ? Optional.of((int) number("version", Integer.MAX_VALUE)) : Optional.empty();
    }

    /** Reads a parameter as a path, ignoring a leading slash. The parameter {@code space} can name another space. */
    FilePath path(String parameter) {
        String text = text(parameter);
        return FilePath.parse(has("space") ? Authenticator.formerNames(http).present(text("space")) : path.space(),
                text.startsWith("/") ? text.substring(1) : text);
    }

    Precondition condition() {
        return ObjectResponder.precondition(http);
    }

    Answer answer(Document document) {
        return answer(200, document);
    }

    Answer answer(int status, Document document) {
        return Answer.of(status, document, ContentNegotiation.type(http));
    }

    private long number(String parameter, long max) {
        return Fields.count(parameter, text(parameter), max);
    }
}
