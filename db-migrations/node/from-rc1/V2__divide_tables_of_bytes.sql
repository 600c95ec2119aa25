-- The bytes of pinned chunks, and those of pieces, are in parts of about 1 TiB, because a table cannot exceed 32 TiB
-- and each vacuum reads all of its indexes. The two tables that exist are the first parts, so no row moves.
CREATE TABLE apidrive.table_part (
    first_table text    NOT NULL CHECK (first_table IN ('chunk_data_0', 'piece_data')),
    part        integer NOT NULL,
    capacity    bigint  NOT NULL DEFAULT 1099511627776 CHECK (capacity > 0),
    PRIMARY KEY (first_table, part)
);

COMMENT ON TABLE apidrive.table_part IS 'One row per table that holds bytes of pinned chunks or of pieces';
COMMENT ON COLUMN apidrive.table_part.first_table IS 'The table of part 0: chunk_data_0 or piece_data';
COMMENT ON COLUMN apidrive.table_part.part IS 'Number of the part; above 0, its table is <first_table>_<part>';
COMMENT ON COLUMN apidrive.table_part.capacity IS 'New rows go to the first part that holds fewer bytes than this';

-- A table that is larger already keeps its size as its capacity, so that all space in it is used again.
INSERT INTO apidrive.table_part (first_table, part) VALUES ('chunk_data_0', 0), ('piece_data', 0);
UPDATE apidrive.table_part SET capacity = GREATEST(capacity, pg_table_size('apidrive.' || first_table));

-- Creates the part with this number, unless it exists. A part of the chunks is the partition of chunk_data with the
-- negative number. A part of the pieces inherits from piece_data, so queries of that table find its rows too.
-- It is in the tablespace of the part before it, unless the DBA has set one for chunk_data.
CREATE FUNCTION apidrive.create_table_part(first_name text, number integer) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    part_name text := first_name || '_' || number;
    privilege record;
BEGIN
    INSERT INTO apidrive.table_part (first_table, part)
    SELECT first_table, number FROM apidrive.table_part WHERE first_table = first_name AND part = number - 1
        ON CONFLICT DO NOTHING;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    PERFORM set_config('default_tablespace', tablespace, true) FROM pg_tables
     WHERE schemaname = 'apidrive' AND tablename = concat_ws('_', first_name, NULLIF(number - 1, 0))
       AND tablespace IS NOT NULL;
    EXECUTE format('CREATE TABLE apidrive.%I %s WITH (toast.autovacuum_vacuum_scale_factor = 0.02,
                                                      toast.autovacuum_vacuum_cost_limit = 1000)', part_name,
                   CASE first_name
                       WHEN 'piece_data' THEN '(PRIMARY KEY (directory, key)) INHERITS (apidrive.piece_data)'
                       ELSE format('PARTITION OF apidrive.chunk_data FOR VALUES IN (%s)', -number) END);
    EXECUTE format('ALTER TABLE apidrive.%I ALTER COLUMN data SET STORAGE EXTERNAL', part_name);
    FOR privilege IN
        SELECT grantee::regrole AS role, privilege_type AS type
          FROM pg_class, aclexplode(relacl)
         WHERE oid = ('apidrive.' || first_name)::regclass AND grantee <> 0 AND grantee <> relowner
    LOOP
        EXECUTE format('GRANT %s ON apidrive.%I TO %s', privilege.type, part_name, privilege.role);
    END LOOP;
END
$$;

REVOKE ALL ON FUNCTION apidrive.create_table_part(text, integer) FROM PUBLIC;

-- All that was true of partition 0 is now true of the partitions up to 0.
CREATE OR REPLACE FUNCTION apidrive.chunk_room(expiry_partition integer, size integer) RETURNS integer
LANGUAGE sql IMMUTABLE AS $$
    SELECT CASE WHEN expiry_partition <= 0 THEN LEAST(size + 2048, ((size - 1) / 65536 + 1) * 65536) ELSE 65536 END
$$;

-- This reads the small rows of chunk once, and none of the bytes.
DROP INDEX apidrive.chunk_unpinned;
CREATE INDEX chunk_unpinned ON apidrive.chunk (id) WHERE expiry_partition <= 0 AND NOT is_pinned;

CREATE OR REPLACE VIEW apidrive_view.expiry_partitions AS
SELECT expiry_partition, apidrive.real_time(starts_at) AS starts_at, apidrive.real_time(ends_at) AS ends_at,
       'apidrive.' || relname AS partition, pg_total_relation_size(pg_class.oid) AS bytes
  FROM (SELECT expiry_partition, starts_at, ends_at, 'chunk_data_' || expiry_partition AS name
          FROM apidrive.expiry_partition
         UNION ALL
        SELECT -part, NULL, NULL, concat_ws('_', first_table, NULLIF(part, 0))
          FROM apidrive.table_part WHERE first_table = 'chunk_data_0') AS expiry_partitions
  JOIN pg_class ON relname = name
  JOIN pg_namespace ON pg_namespace.oid = relnamespace AND nspname = 'apidrive';

COMMENT ON TABLE apidrive.chunk_data IS
    'One row per chunk: its bytes, in an expiry partition or, for numbers up to 0, in a part for pinned chunks';
COMMENT ON COLUMN apidrive_view.chunks.expiry_partition IS
    'Number of the partition that holds the bytes; 0 or less: one for pinned chunks';
COMMENT ON COLUMN apidrive_view.expiry_partitions.expiry_partition IS
    'Number of the partition; 0 or less: one for pinned chunks';
COMMENT ON COLUMN apidrive_view.expiry_partitions.starts_at IS
    'The partition holds chunks whose lease ends at this time or later; null: one for pinned chunks';

-- The scrub goes through the pages of the tables, and no longer through the ids. It begins a new pass.
DELETE FROM apidrive.scrub_cursor;
ALTER TABLE apidrive.scrub_cursor
    DROP COLUMN after, ADD table_name text NOT NULL, ADD page bigint NOT NULL, ADD last_began timestamptz;

COMMENT ON COLUMN apidrive.scrub_cursor.table_name IS 'The table that the scrub reads; empty before the first';
COMMENT ON COLUMN apidrive.scrub_cursor.page IS 'Number of the next page of that table';
COMMENT ON COLUMN apidrive.scrub_cursor.last_began IS 'When the last complete pass began; null: none is complete';
COMMENT ON COLUMN apidrive.chunk.checked_at IS 'When a read that renewed the lease last verified the bytes';

-- The scrub updates no row of an intact chunk. A complete pass has read all chunks that were stored before it began.
CREATE OR REPLACE VIEW apidrive_view.chunks AS
SELECT id, size, encode(digest, 'hex') AS sha256, apidrive.real_time(stored_at) AS stored_at,
       apidrive.real_time(leased_until) AS leased_until, is_pinned, apidrive.real_time(damaged_at) AS damaged_at,
       apidrive.real_time(GREATEST(checked_at, (SELECT last_began FROM apidrive.scrub_cursor
                                                 WHERE last_began >= stored_at AND damaged_at IS NULL))) AS checked_at,
       expiry_partition, copies
  FROM apidrive.chunk;

COMMENT ON COLUMN apidrive_view.chunks.checked_at IS
    'The bytes matched the SHA-256 at this time or later; null: not known to have been read';
