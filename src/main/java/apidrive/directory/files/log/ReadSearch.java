package apidrive.directory.files.log;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.name.FileName;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;

/**
 * Searches the log of reads, newest rows first. It checks no rights. It finds the reads on this node at once, and
 * those on other nodes after about a second. Thread-safe.
 */
public final class ReadSearch {
    private static final int MAX_READERS = 1_000;  // more than the devices, keys and sessions of 90 days
    private static final String ACCOUNT = "SELECT account FROM directory.account WHERE name = ?";
    /** Account, credential, link and file have an index. The other conditions filter the rows that a step examines. */
    private static final String SEARCH = """
            SELECT (SELECT name FROM directory.space WHERE space = found.space) AS space_name,
                   directory.present_name(account, actor, at) AS name, *
              FROM (SELECT actor = COALESCE(?, actor) AND strpos(lower(path), lower(?)) > 0
                           AND (?::text IS NULL OR space = (SELECT space FROM directory.space WHERE name = ?))
                           AS is_match, *
                      FROM (SELECT row_number() OVER (ORDER BY read_at DESC, number DESC) AS step, read_at AS at, *
                              FROM directory.file_read
                             WHERE (?::uuid IS NULL OR account = ?) AND (?::uuid IS NULL OR credential = ?)
                               AND (?::uuid IS NULL OR link = ?) AND (?::bigint IS NULL OR entry = ?)
                               AND read_at >= ? AND read_at < ? AND (read_at, number) < (?, ?)
                             ORDER BY read_at DESC, number DESC LIMIT %1$d) AS examined) AS found
             WHERE is_match OR step = %1$d
             ORDER BY at DESC, number DESC LIMIT ?""".formatted(Slice.MAX_EXAMINED);
    /** Jumps from one credential to the next in the index, and so reads one row for each. */
    private static final String READERS = """
            WITH RECURSIVE used (id) AS (
                (SELECT credential FROM directory.file_read
                  WHERE account = ? AND credential IS NOT NULL ORDER BY credential LIMIT 1)
                 UNION ALL
                SELECT credential FROM used, LATERAL (
                       SELECT credential FROM directory.file_read
                        WHERE account = ? AND credential > id ORDER BY credential LIMIT 1) AS next)
            SELECT id, credential_name, read_at,
                   NOT EXISTS (SELECT FROM directory.credential WHERE id = used.id
                                UNION ALL SELECT FROM directory.session WHERE id = used.id) AS has_ended
              FROM used, LATERAL (SELECT credential_name, read_at FROM directory.file_read
                                   WHERE credential = id ORDER BY read_at DESC LIMIT 1) AS last
             ORDER BY read_at DESC LIMIT ?""";

    /**
     * Which rows a search returns. The constructor throws MALFORMED for a text with U+0000.
     *
     * @param actor the name of an account; if no account has it, a {@link Read#actor}
     * @param path  a part of the path; its case is ignored
     * @param file  the id of a file, which finds its reads under all its names
     * @param from  inclusive
     * @param until exclusive
     */
    public record Filter(Optional<String> actor, Optional<UUID> credential, Optional<UUID> link,
            Optional<String> space, String path, Optional<Long> file, Optional<Instant> from,
            Optional<Instant> until) {
        public Filter {
            Stream.of(actor, space, Optional.of(path)).flatMap(Optional::stream).forEach(FileName::requireCharacters);
        }

        /** The reads of a credential or session, if it is or was one of this account. */
        public static Filter ofCredential(String account, UUID id) {
            return of(Optional.of(account), Optional.of(id), Optional.empty());
        }

        public static Filter ofLink(UUID id) {
            return of(Optional.empty(), Optional.empty(), Optional.of(id));
        }

        private static Filter of(Optional<String> actor, Optional<UUID> credential, Optional<UUID> link) {
            return new Filter(actor, credential, link, Optional.empty(), "", Optional.empty(), Optional.empty(),
                    Optional.empty());
        }
    }

    /**
     * The first read of a file by one reader and address in one hour.
     *
     * @param space      empty if the space has been deleted
     * @param path       the path by which the file was read
     * @param actor      the name of the account or token; {@code link} and its id; or {@code everybody}
     * @param credential the id of the credential or session
     */
    public record Read(Instant at, Optional<String> space, String path, long file, String actor,
            Optional<UUID> credential, Optional<String> credentialName, Optional<UUID> link, String client) {
        private int pageBytes() {
            return PageLimit.bytes(path) + PageLimit.bytes(credentialName.orElse(""));
        }
    }

    /** A credential or session that has read files. The name of a session is its User-Agent. */
    public record Reader(UUID id, Optional<String> name, Instant lastRead, boolean hasEnded) {
    }

    private final Database database;
    private final ReadLog log;

    public ReadSearch(Database database, ReadLog log) {
        this.database = database;
        this.log = log;
    }

    /** Returns the rows that follow the {@link Slice#next} of the previous call. Throws MALFORMED. */
    public Slice<Read> find(Filter filter, Optional<String> after, PageLimit limit) {
        SearchStep step = new SearchStep(filter.from(), filter.until(), after, limit);
        log.flush();
        return database.inSnapshot(connection -> {
            UUID account = Sql.first(connection, ACCOUNT, Sql::uuid, filter.actor().orElse("")).orElse(null);
            String space = filter.space().orElse(null);
            UUID credential = filter.credential().orElse(null);
            UUID link = filter.link().orElse(null);
            Long file = filter.file().orElse(null);
            return step.run(connection, SEARCH, ReadSearch::read, Read::pageBytes,
                    account == null ? filter.actor().orElse(null) : null, filter.path(), space, space, account,
                    account, credential, credential, link, link, file, file);
        });
    }

    /** Returns up to 1,000 credentials and sessions of an account, also ended ones; the last to read comes first. */
    public List<Reader> readers(UUID account) {
        log.flush();
        return database.inTransactionByIndex(connection -> Sql.rows(connection, READERS,
                row -> new Reader(Sql.uuid(row), Optional.ofNullable(row.getString("credential_name")),
                        Instants.instant(row, "read_at"), row.getBoolean("has_ended")),
                account, account, MAX_READERS));
    }

    private static Read read(ResultSet row) throws SQLException {
        return new Read(Instants.instant(row, "at"), Optional.ofNullable(row.getString("space_name")),
                row.getString("path"), row.getLong("entry"), row.getString("name"),
                Optional.ofNullable(row.getObject("credential", UUID.class)),
                Optional.ofNullable(row.getString("credential_name")),
                Optional.ofNullable(row.getObject("link", UUID.class)), row.getString("client"));
    }
}
