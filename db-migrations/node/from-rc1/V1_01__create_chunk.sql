-- Chunks: one small row with the lease, and the bytes in another table. A lease or a pin keeps a chunk.

-- No index contains leased_until, and fillfactor leaves room in each page: renewing a lease is a HOT update. By
-- default, autovacuum waits until a fifth of a table is dead rows, which is too late for millions of rows.
CREATE TABLE apidrive.chunk (
    id               uuid        NOT NULL PRIMARY KEY,
    stored_at        timestamptz NOT NULL,
    leased_until     timestamptz NOT NULL,
    checked_at       timestamptz,
    damaged_at       timestamptz,
    expiry_partition integer     NOT NULL,
    size             integer     NOT NULL CHECK (size BETWEEN 0 AND 65536),
    copies           smallint    NOT NULL DEFAULT 3 CHECK (copies BETWEEN 1 AND 8),
    is_pinned        boolean     NOT NULL DEFAULT false,
    pins             bigint      NOT NULL DEFAULT 0,
    digest           bytea       NOT NULL CHECK (octet_length(digest) = 32)
) WITH (fillfactor = 90, autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_insert_scale_factor = 0.05,
        autovacuum_analyze_scale_factor = 0.02, autovacuum_vacuum_cost_limit = 1000);

-- Finds the chunks of an expiry partition that is due.
CREATE INDEX chunk_by_expiry_partition ON apidrive.chunk (expiry_partition);

-- Finds unpinned chunks in the partition for pinned ones. These are rare: formerly pinned chunks that have a lease.
CREATE INDEX chunk_unpinned ON apidrive.chunk (id) WHERE expiry_partition = 0 AND NOT is_pinned;

COMMENT ON TABLE apidrive.chunk IS 'One row per chunk: its lease, and where its bytes are';
COMMENT ON COLUMN apidrive.chunk.id IS 'First 16 bytes of the digest with version 8 and variant set (RFC 9562, 5.8)';
COMMENT ON COLUMN apidrive.chunk.stored_at IS 'When the chunk was stored';
COMMENT ON COLUMN apidrive.chunk.leased_until IS 'End of the lease; in the past if the chunk has none';
COMMENT ON COLUMN apidrive.chunk.is_pinned IS 'Whether the chunk has rows in apidrive.pin';
COMMENT ON COLUMN apidrive.chunk.pins IS
    'Checksum that nodes use to compare the chunk''s pins: XOR of the last 8 bytes of each pin';
COMMENT ON COLUMN apidrive.chunk.checked_at IS 'When the bytes last matched the digest; null: not read yet';
COMMENT ON COLUMN apidrive.chunk.damaged_at IS 'When the bytes were found not to match the digest; null: they match';
COMMENT ON COLUMN apidrive.chunk.expiry_partition IS 'Number of the partition of chunk_data that holds the bytes';
COMMENT ON COLUMN apidrive.chunk.size IS 'Size in bytes';
COMMENT ON COLUMN apidrive.chunk.copies IS 'Copies that the network should have';
COMMENT ON COLUMN apidrive.chunk.digest IS 'SHA-256 of the bytes';

-- Leases count only the time that the node is running, so downtime or a wrong clock never expires a lease. All times
-- in chunk, expiry_partition, heal and block_list are running times: real time minus all downtime. The views show real
-- times.
CREATE TABLE apidrive.running_period (
    starts_at  timestamptz NOT NULL PRIMARY KEY,
    real_start timestamptz NOT NULL,
    seen_at    timestamptz NOT NULL
);

COMMENT ON TABLE apidrive.running_period IS
    'One row per period in which the node ran with no interruption longer than two minutes';
COMMENT ON COLUMN apidrive.running_period.starts_at IS 'Running time at which the period began';
COMMENT ON COLUMN apidrive.running_period.real_start IS 'Real time at which the period began';
COMMENT ON COLUMN apidrive.running_period.seen_at IS 'Real time at which the node last ran in the period';

-- Returns the real time for a running time. Readers of the views need no right to read the table.
CREATE FUNCTION apidrive.real_time(running timestamptz) RETURNS timestamptz
LANGUAGE sql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
    SELECT running
        + COALESCE((SELECT make_interval(secs => extract(epoch FROM real_start - starts_at)::double precision)
                    FROM apidrive.running_period
                    WHERE starts_at <= running ORDER BY starts_at DESC LIMIT 1), '0')
$$;

CREATE TABLE apidrive.expiry_partition (
    expiry_partition integer     NOT NULL GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    starts_at        timestamptz NOT NULL UNIQUE,
    ends_at          timestamptz NOT NULL UNIQUE,
    CHECK (starts_at < ends_at)
);

COMMENT ON TABLE apidrive.expiry_partition IS 'One row per expiry partition of chunk_data';
COMMENT ON COLUMN apidrive.expiry_partition.expiry_partition IS
    'Number of the expiry partition; its table is chunk_data_<expiry_partition>';
COMMENT ON COLUMN apidrive.expiry_partition.starts_at IS
    'The partition holds chunks whose lease ends at this time or later';
COMMENT ON COLUMN apidrive.expiry_partition.ends_at IS
    'The partition holds chunks whose lease ends before this time, and is dropped soon after it';

-- Dropping a partition deletes its chunks with almost no WAL. The primary key starts with id because queries name the
-- partition and search it by id.
CREATE TABLE apidrive.chunk_data (
    id               uuid    NOT NULL,
    expiry_partition integer NOT NULL,
    data             bytea   NOT NULL,
    PRIMARY KEY (id, expiry_partition)
) PARTITION BY LIST (expiry_partition);

-- Most chunks are encrypted or compressed already, so PostgreSQL does not try to compress them.
ALTER TABLE apidrive.chunk_data ALTER COLUMN data SET STORAGE EXTERNAL;

-- Bytes of pinned chunks are written once and stay here until the last pin is released. They are vacuumed as usual.
CREATE TABLE apidrive.chunk_data_0 PARTITION OF apidrive.chunk_data FOR VALUES IN (0)
    WITH (toast.autovacuum_vacuum_scale_factor = 0.02, toast.autovacuum_vacuum_cost_limit = 1000);
ALTER TABLE apidrive.chunk_data_0 ALTER COLUMN data SET STORAGE EXTERNAL;

COMMENT ON TABLE apidrive.chunk_data IS
    'One row per chunk: its bytes, in the partition chunk_data_<expiry_partition>; 0 is for pinned chunks';
COMMENT ON COLUMN apidrive.chunk_data.id IS 'Id of the chunk';
COMMENT ON COLUMN apidrive.chunk_data.expiry_partition IS 'Number of the partition';
COMMENT ON COLUMN apidrive.chunk_data.data IS 'The bytes of the chunk';

-- Deleting a chunk frees its slot at once. A job deletes the bytes later, because that writes a lot of WAL.
CREATE TABLE apidrive.deferred_delete (
    id               uuid    NOT NULL,
    expiry_partition integer NOT NULL,
    PRIMARY KEY (id, expiry_partition)
);

COMMENT ON TABLE apidrive.deferred_delete IS 'One row per deleted chunk whose bytes are still in chunk_data';
COMMENT ON COLUMN apidrive.deferred_delete.id IS 'Id of the chunk';
COMMENT ON COLUMN apidrive.deferred_delete.expiry_partition IS 'Number of the partition that holds the bytes';

-- Returns the bytes of the node's capacity that a chunk takes. In the partition for pinned chunks that is its size and
-- 2 KiB for its rows, but at most the whole slots that hold it; the class Slots has the same rule. Any other chunk
-- takes a whole slot. It calls no other function, because readers of the views may not use this schema.
CREATE FUNCTION apidrive.chunk_room(expiry_partition integer, size integer) RETURNS integer
LANGUAGE sql IMMUTABLE AS $$
    SELECT CASE expiry_partition WHEN 0 THEN LEAST(size + 2048, ((size - 1) / 65536 + 1) * 65536) ELSE 65536 END
$$;

-- A piece counts like a pinned chunk.
CREATE FUNCTION apidrive.room(size integer) RETURNS integer LANGUAGE sql IMMUTABLE AS $$
    SELECT apidrive.chunk_room(0, size)
$$;

-- The count is split over rows so that concurrent transactions do not wait for each other. At every commit, the sums
-- match the totals of the chunk table. The low fillfactor keeps the updates HOT.
CREATE TABLE apidrive.slot_shard (
    shard integer NOT NULL PRIMARY KEY,
    room  bigint  NOT NULL,
    bytes bigint  NOT NULL DEFAULT 0
) WITH (fillfactor = 10);

INSERT INTO apidrive.slot_shard (shard, room) SELECT shard, 0 FROM generate_series(0, 15) AS shard;

COMMENT ON TABLE apidrive.slot_shard IS
    'Room in use and the bytes in it: the sums over all rows; a single row may be negative';
COMMENT ON COLUMN apidrive.slot_shard.shard IS 'Number of the row';
COMMENT ON COLUMN apidrive.slot_shard.room IS 'Part of the room of all chunks and pieces, in bytes; a slot has 65,536';
COMMENT ON COLUMN apidrive.slot_shard.bytes IS 'Part of the bytes of all chunks and pieces';

-- The role of the node may not create or drop tables. The next two functions run with the rights of their owner and
-- let the node create and drop expiry partitions, nothing else.

-- Creates the expiry partition for leases that end in [from_time, until_time) and returns its number. If a partition
-- overlaps that time, returns its number instead. Autovacuum ignores inserts: rows are written once and dropped with
-- the partition, so marking them visible is wasted work.
CREATE FUNCTION apidrive.create_expiry_partition(from_time timestamptz, until_time timestamptz) RETURNS integer
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    number integer;
    privilege record;
BEGIN
    PERFORM pg_advisory_xact_lock(hashtext('apidrive.create_expiry_partition'));
    SELECT expiry_partition INTO number FROM apidrive.expiry_partition
    WHERE starts_at < until_time AND ends_at > from_time LIMIT 1;
    IF FOUND THEN
        RETURN number;
    END IF;
    INSERT INTO apidrive.expiry_partition (starts_at, ends_at) VALUES (from_time, until_time)
    RETURNING expiry_partition INTO number;
    EXECUTE format('CREATE TABLE apidrive.chunk_data_%s PARTITION OF apidrive.chunk_data FOR VALUES IN (%s)
                    WITH (autovacuum_vacuum_insert_threshold = -1, toast.autovacuum_vacuum_insert_threshold = -1)',
                   number, number);
    EXECUTE format('ALTER TABLE apidrive.chunk_data_%s ALTER COLUMN data SET STORAGE EXTERNAL', number);
    FOR privilege IN
        SELECT grantee::regrole AS role, privilege_type AS type
          FROM pg_class, aclexplode(relacl)
         WHERE oid = 'apidrive.chunk_data'::regclass AND grantee <> 0 AND grantee <> relowner
    LOOP
        EXECUTE format('GRANT %s ON apidrive.chunk_data_%s TO %s', privilege.type, number, privilege.role);
    END LOOP;
    RETURN number;
END
$$;

-- Drops an expiry partition with its bytes. Returns false and drops nothing if a chunk still has its bytes there, or
-- if it is the partition for pinned chunks.
CREATE FUNCTION apidrive.drop_expiry_partition(number integer) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF NOT EXISTS (SELECT 1 FROM apidrive.expiry_partition WHERE expiry_partition = number) THEN
        RETURN false;
    END IF;
    EXECUTE format('LOCK TABLE apidrive.chunk_data_%s IN ACCESS EXCLUSIVE MODE', number);
    IF EXISTS (SELECT 1 FROM apidrive.chunk WHERE expiry_partition = number) THEN
        RETURN false;
    END IF;
    DELETE FROM apidrive.expiry_partition WHERE expiry_partition = number;
    EXECUTE format('DROP TABLE apidrive.chunk_data_%s', number);
    RETURN true;
END
$$;

REVOKE ALL ON FUNCTION apidrive.create_expiry_partition(timestamptz, timestamptz) FROM PUBLIC;
REVOKE ALL ON FUNCTION apidrive.drop_expiry_partition(integer) FROM PUBLIC;

-- Flyway creates its own table before this migration, without comments.
COMMENT ON TABLE apidrive.flyway_schema_history IS 'One row per migration of this schema; written by Flyway';
COMMENT ON COLUMN apidrive.flyway_schema_history.installed_rank IS 'Position in the order in which migrations ran';
COMMENT ON COLUMN apidrive.flyway_schema_history.version IS
    'Version of the migration; null: a repeatable migration';
COMMENT ON COLUMN apidrive.flyway_schema_history.description IS 'Name of the migration';
COMMENT ON COLUMN apidrive.flyway_schema_history.type IS 'Kind of the migration';
COMMENT ON COLUMN apidrive.flyway_schema_history.script IS 'File of the migration';
COMMENT ON COLUMN apidrive.flyway_schema_history.checksum IS 'CRC-32 of the migration''s text';
COMMENT ON COLUMN apidrive.flyway_schema_history.installed_by IS 'Role that ran the migration';
COMMENT ON COLUMN apidrive.flyway_schema_history.installed_on IS 'When the migration ran';
COMMENT ON COLUMN apidrive.flyway_schema_history.execution_time IS 'Milliseconds that the migration took';
COMMENT ON COLUMN apidrive.flyway_schema_history.success IS 'Whether the migration succeeded';
