package apidrive.postgres.embedded;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Queue;

import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;

/**
 * One pass over the tables and indexes of an embedded directory, in which PostgreSQL reads its files and verifies the
 * checksum of each page. A query would see the shared buffers instead of the files that a clone copies, and would take
 * locks. All connections are to the database {@code postgres}. For one thread.
 */
public final class PageScan {
    private static final int STATEMENT_PAGES = 128;  // 1 MiB
    private static final int STEP_PAGES = 8_192;  // 64 MiB
    private static final String IO_ERROR = "58030";  // as from a bad sector
    private static final String NEEDS_FUNCTION =
            "SELECT WHERE to_regproc('public.verify_pages') IS NULL AND NOT pg_is_in_recovery()";
    /**
     * A page that is being written, or that a crash has torn and recovery has rebuilt, is dirty in the shared buffers
     * until its file is right again. So a page is damaged only if it is not dirty between two equal reads. A new page
     * has no checksum, and only zeros. A file has up to 131,072 pages, and may shrink or vanish at any time.
     */
    private static final String CREATE_FUNCTION = """
            SET synchronous_commit = local;
            CREATE EXTENSION IF NOT EXISTS pageinspect;
            CREATE EXTENSION IF NOT EXISTS pg_buffercache;
            CREATE FUNCTION public.verify_pages(file text, first_page bigint, pages bigint) RETURNS void
            LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
            DECLARE
                parts text[] := regexp_match(file, '^(?:global|base/([0-9]+))/([0-9]+)(?:[.]([0-9]+))?$');
                bytes bytea := CASE WHEN parts IS NOT NULL
                                    THEN pg_read_binary_file(file, first_page * 8192, pages * 8192, true) END;
                page bytea;
                block bigint;
            BEGIN
                FOR i IN 0 .. coalesce(length(bytes), 0) / 8192 - 1 LOOP
                    page := substr(bytes, i * 8192 + 1, 8192);
                    block := coalesce(parts[3]::bigint, 0) * 131072 + first_page + i;
                    CONTINUE WHEN coalesce(page_checksum(page, block) = (page_header(page)).checksum,
                                           bit_count(page) = 0);
                    CONTINUE WHEN EXISTS (SELECT FROM pg_buffercache
                                           WHERE reldatabase = coalesce(parts[1]::oid, 0) AND relforknumber = 0
                                             AND relfilenode = parts[2]::oid AND relblocknumber = block AND isdirty);
                    IF page = pg_read_binary_file(file, (first_page + i) * 8192, 8192, true) THEN
                        RAISE data_corrupted USING MESSAGE = format('invalid page in block %s of %s', block, file);
                    END IF;
                END LOOP;
            END $$;
            REVOKE ALL ON FUNCTION public.verify_pages FROM PUBLIC;
            GRANT EXECUTE ON FUNCTION public.verify_pages TO pg_read_all_stats""";
    /** Leaves out the maps of free space and visibility, whose damaged pages PostgreSQL resets by itself. */
    private static final String LIST = """
            SELECT file, first_page, LEAST(?, size / 8192 - first_page)
              FROM (SELECT 'base/' || oid FROM pg_database WHERE NOT datistemplate UNION ALL SELECT 'global')
                       AS folders (folder),
                   pg_ls_dir(folder, true, false) AS name, concat(folder, '/', name) AS file,
                   pg_stat_file(file, true), generate_series(0, size / 8192 - 1, ?) AS first_page
             WHERE name ~ '^[0-9]+([.][0-9]+)?$'""";
    private static final String VERIFY = "SELECT public.verify_pages(?, ?, ?)";

    private record Range(String file, long firstPage, long pages) {
    }

    private final Queue<Range> left;

    /** Lists the pages that exist now. The role needs the privileges of {@link Passwords#REPLICATION}. */
    public PageScan(Connection server) throws SQLException {
        this.left = new ArrayDeque<>(Sql.rows(server, LIST,
                row -> new Range(row.getString(1), row.getLong(2), row.getLong(3)), STATEMENT_PAGES, STATEMENT_PAGES));
    }

    /** Creates the function that a scan calls, unless it exists. A standby gets it from its primary. */
    public static void prepare(Connection superuser) throws SQLException {
        if (Sql.exists(superuser, NEEDS_FUNCTION)) {
            Sql.run(superuser, CREATE_FUNCTION);
        }
    }

    /** Whether a scan has failed because a page is damaged, or the disk cannot read it. */
    public static boolean isDamage(SQLException failure) {
        return SqlFailure.isDamagedPage(failure) || IO_ERROR.equals(failure.getSQLState());
    }

    public boolean isDone() {
        return left.isEmpty();
    }

    /** Verifies about 64 MiB; throws at the first {@linkplain #isDamage damage}. Can go on after any failure. */
    public void step(Connection server) throws SQLException {
        for (long pages = 0; pages < STEP_PAGES && !isDone(); pages += left.remove().pages()) {
            Range next = left.element();
            Sql.exists(server, VERIFY, next.file(), next.firstPage(), next.pages());
        }
    }
}
