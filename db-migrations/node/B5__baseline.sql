-- The schema "apidrive" of version 1.0.0: the chunks and the state of one node.
--
-- Flyway runs this file only in a database that has no such schema yet. A database of 1.0.0-rc.1 gets the same schema
-- from the migrations in from-rc1. Later migrations apply to both, and R__grant_runner.sql has the privileges.
--
--   1. Chunks
--   2. Pieces
--   3. Partitions and parts of the tables of bytes
--   4. Pins
--   5. Objects
--   6. Clients
--   7. This node and its peers
--   8. What the node knows of the directory
--   9. Dumps of the directory
--  10. Sums of chunks
--  11. Repair
--  12. Replication status
--  13. Views for people and programs
--  14. The history of migrations

-- ====================================================================================================================
-- 1. Chunks
-- ====================================================================================================================
-- A chunk has one small row with its lease, and its bytes in another table. A lease or a pin keeps a chunk.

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

-- Finds unpinned chunks in the partitions for pinned ones. These are rare: formerly pinned chunks that have a lease.
CREATE INDEX chunk_unpinned ON apidrive.chunk (id) WHERE expiry_partition <= 0 AND NOT is_pinned;

-- Finds the damaged chunks, which are rare.
CREATE INDEX chunk_damaged ON apidrive.chunk (id) WHERE damaged_at IS NOT NULL;

COMMENT ON TABLE apidrive.chunk IS 'One row per chunk: its lease, and where its bytes are';
COMMENT ON COLUMN apidrive.chunk.id IS 'First 16 bytes of the digest with version 8 and variant set (RFC 9562, 5.8)';
COMMENT ON COLUMN apidrive.chunk.stored_at IS 'When the chunk was stored';
COMMENT ON COLUMN apidrive.chunk.leased_until IS 'End of the lease; in the past if the chunk has none';
COMMENT ON COLUMN apidrive.chunk.checked_at IS 'When a read that renewed the lease last verified the bytes';
COMMENT ON COLUMN apidrive.chunk.damaged_at IS 'When the bytes were found not to match the digest; null: they match';
COMMENT ON COLUMN apidrive.chunk.expiry_partition IS 'Number of the partition of chunk_data that holds the bytes';
COMMENT ON COLUMN apidrive.chunk.size IS 'Size in bytes';
COMMENT ON COLUMN apidrive.chunk.copies IS 'Copies that the network should have';
COMMENT ON COLUMN apidrive.chunk.is_pinned IS 'Whether the chunk has rows in apidrive.pin';
COMMENT ON COLUMN apidrive.chunk.pins IS
    'Checksum that nodes use to compare the chunk''s pins: XOR of the last 8 bytes of each pin';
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
    'One row per chunk: its bytes, in an expiry partition or, for numbers up to 0, in a part for pinned chunks';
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

-- Returns the bytes of the node's capacity that a chunk takes. In a partition for pinned chunks that is its size and
-- 2 KiB for its rows, but at most the whole slots that hold it; the class Slots has the same rule. Any other chunk
-- takes a whole slot. It calls no other function, because readers of the views may not use this schema.
CREATE FUNCTION apidrive.chunk_room(expiry_partition integer, size integer) RETURNS integer
LANGUAGE sql IMMUTABLE AS $$
    SELECT CASE WHEN expiry_partition <= 0 THEN LEAST(size + 2048, ((size - 1) / 65536 + 1) * 65536) ELSE 65536 END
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

COMMENT ON TABLE apidrive.slot_shard IS
    'Room in use and the bytes in it: the sums over all rows; a single row may be negative';
COMMENT ON COLUMN apidrive.slot_shard.shard IS 'Number of the row';
COMMENT ON COLUMN apidrive.slot_shard.room IS 'Part of the room of all chunks and pieces, in bytes; a slot has 65,536';
COMMENT ON COLUMN apidrive.slot_shard.bytes IS 'Part of the bytes of all chunks and pieces';

INSERT INTO apidrive.slot_shard (shard, room) SELECT shard, 0 FROM generate_series(0, 15) AS shard;

-- ====================================================================================================================
-- 2. Pieces
-- ====================================================================================================================
-- The pieces that this node stores. They are in the node's own database; directory.piece, in the directory, says what
-- they are part of.

-- A piece is stored in the TOAST table, whose rows autovacuum counts separately.
CREATE TABLE apidrive.piece_data (
    directory uuid    NOT NULL,
    key       uuid    NOT NULL,
    size      integer NOT NULL CHECK (size BETWEEN 1 AND 1048576),
    data      bytea   NOT NULL,
    PRIMARY KEY (directory, key)
) WITH (toast.autovacuum_vacuum_scale_factor = 0.02, toast.autovacuum_vacuum_cost_limit = 1000);

-- Pieces are encrypted, so PostgreSQL does not try to compress them.
ALTER TABLE apidrive.piece_data ALTER COLUMN data SET STORAGE EXTERNAL;

COMMENT ON TABLE apidrive.piece_data IS 'One row per piece on this node: its bytes';
COMMENT ON COLUMN apidrive.piece_data.directory IS 'Id of the node whose directory stored the piece';
COMMENT ON COLUMN apidrive.piece_data.key IS 'Random key that the directory chose';
COMMENT ON COLUMN apidrive.piece_data.size IS 'Size in bytes';
COMMENT ON COLUMN apidrive.piece_data.data IS 'The bytes of the piece';

-- ====================================================================================================================
-- 3. Partitions and parts of the tables of bytes
-- ====================================================================================================================

-- The bytes of pinned chunks, and those of pieces, are in parts of about 1 TiB, because a table cannot exceed 32 TiB
-- and each vacuum reads all of its indexes.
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

INSERT INTO apidrive.table_part (first_table, part) VALUES ('chunk_data_0', 0), ('piece_data', 0);

-- The role of the node may not create or drop tables. This function and the next two run with the rights of their
-- owner, and let the node create and drop partitions and parts, nothing else.
--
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

REVOKE ALL ON FUNCTION apidrive.create_expiry_partition(timestamptz, timestamptz) FROM PUBLIC;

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

REVOKE ALL ON FUNCTION apidrive.drop_expiry_partition(integer) FROM PUBLIC;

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

-- ====================================================================================================================
-- 4. Pins
-- ====================================================================================================================
-- A pin is a random id that stands for one stored object. Its rows keep the chunks of the object on this node until
-- the pin is released. They have no expiry, and nothing renews them.

-- The foreign key makes it impossible to delete a chunk that has a pin. By default, autovacuum waits until a fifth of
-- a table is dead rows, which is too late for millions of rows.
CREATE TABLE apidrive.pin (
    pin   uuid NOT NULL,
    chunk uuid NOT NULL REFERENCES apidrive.chunk,
    PRIMARY KEY (pin, chunk)
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_insert_scale_factor = 0.05,
        autovacuum_analyze_scale_factor = 0.02, autovacuum_vacuum_cost_limit = 1000);

-- Finds the other pins of a chunk when one of them is released.
CREATE INDEX pin_by_chunk ON apidrive.pin (chunk);

COMMENT ON TABLE apidrive.pin IS
    'One row per pin and chunk: the chunk is kept for the file or object that has the pin';
COMMENT ON COLUMN apidrive.pin.pin IS
    'Id of a stored file or object; its first 8 bytes match the id of its owner, the directory that may release it';
COMMENT ON COLUMN apidrive.pin.chunk IS 'Id of the chunk';

-- A release is final. Rows are deleted after 60 days: until then the node refuses chunks that arrive late.
CREATE TABLE apidrive.released_pin (
    pin         uuid        NOT NULL PRIMARY KEY,
    released_at timestamptz NOT NULL,
    search_at   timestamptz NOT NULL,
    is_settled  boolean     NOT NULL DEFAULT false
);

-- Finds the pins whose chunks are to be deleted next.
CREATE INDEX released_pin_by_search ON apidrive.released_pin (search_at) WHERE NOT is_settled;

-- Finds the pins that the node no longer has to remember.
CREATE INDEX released_pin_by_age ON apidrive.released_pin (released_at) WHERE is_settled;

COMMENT ON TABLE apidrive.released_pin IS
    'One row per released pin: this node deletes its rows and accepts no new ones';
COMMENT ON COLUMN apidrive.released_pin.pin IS 'Id of the pin';
COMMENT ON COLUMN apidrive.released_pin.released_at IS 'When this node learned of the release';
COMMENT ON COLUMN apidrive.released_pin.search_at IS 'When this node next searches for rows of the pin';
COMMENT ON COLUMN apidrive.released_pin.is_settled IS
    'Whether the search has ended: no transaction that began before the release can add a row';

-- A directory that was restored may need bytes again that it had released before. It then has a higher epoch.
CREATE TABLE apidrive.directory_epoch (
    directory uuid   NOT NULL PRIMARY KEY,
    epoch     bigint NOT NULL CHECK (epoch > 0)
);

COMMENT ON TABLE apidrive.directory_epoch IS 'One row per directory whose signature this node has verified';
COMMENT ON COLUMN apidrive.directory_epoch.directory IS 'Id of the directory';
COMMENT ON COLUMN apidrive.directory_epoch.epoch IS 'Highest epoch in its signatures; the node refuses lower ones';

-- In an open network, any node can store chunks and leave forever. So a node there deletes the chunks of an owner that
-- has not answered for 60 days; in a closed network it keeps them.
CREATE TABLE apidrive.unreachable_owner (
    owner uuid        NOT NULL PRIMARY KEY,
    since timestamptz NOT NULL
);

COMMENT ON TABLE apidrive.unreachable_owner IS
    'One row per unreachable directory that owns pins on chunks stored here';
COMMENT ON COLUMN apidrive.unreachable_owner.owner IS
    'The first 8 bytes of the directory''s id, followed by zeros';
COMMENT ON COLUMN apidrive.unreachable_owner.since IS 'Running time at which it first failed to answer';

-- ====================================================================================================================
-- 5. Objects
-- ====================================================================================================================
-- Bytes that clients store without a path, and the bytes of files. An object consists of chunks; one of them is its
-- root.

-- The row is written with the copy of the root chunk, so each node that has the root can find the object by its
-- hashes, and knows its media type and file name.
CREATE TABLE apidrive.object (
    root       uuid   NOT NULL PRIMARY KEY REFERENCES apidrive.chunk ON DELETE CASCADE,
    size       bigint NOT NULL CHECK (size >= 0),
    sha1       bytea  NOT NULL CHECK (octet_length(sha1) = 20),
    sha256     bytea  NOT NULL CHECK (octet_length(sha256) = 32),
    sha512     bytea  NOT NULL CHECK (octet_length(sha512) = 64),
    media_type text   NOT NULL,
    file_name  text,
    encoding   text,
    uploader   text   NOT NULL DEFAULT ''
);

-- Find an object by the hash of its bytes.
CREATE INDEX object_by_sha1 ON apidrive.object (sha1);
CREATE INDEX object_by_sha256 ON apidrive.object (sha256);
CREATE INDEX object_by_sha512 ON apidrive.object (sha512);

COMMENT ON TABLE apidrive.object IS 'One row per object whose root chunk is on this node';
COMMENT ON COLUMN apidrive.object.root IS 'Id of the root chunk';
COMMENT ON COLUMN apidrive.object.size IS 'Size in bytes';
COMMENT ON COLUMN apidrive.object.sha1 IS 'SHA-1 of the bytes';
COMMENT ON COLUMN apidrive.object.sha256 IS 'SHA-256 of the bytes';
COMMENT ON COLUMN apidrive.object.sha512 IS 'SHA-512 of the bytes';
COMMENT ON COLUMN apidrive.object.media_type IS 'Media type that the first uploader gave, at its last upload';
COMMENT ON COLUMN apidrive.object.file_name IS 'File name that the same client gave; null: none';
COMMENT ON COLUMN apidrive.object.encoding IS
    'Content-Encoding of the first upload, unless a later one removed it; null: none';
COMMENT ON COLUMN apidrive.object.uploader IS
    'Hash of the root and the first uploader, which alone can change the label; empty: no client can';

-- ====================================================================================================================
-- 6. Clients
-- ====================================================================================================================
-- The rate limit on stored chunks (APIDRIVE_RATE_CHUNKS), and the owners of single chunks.

CREATE TABLE apidrive.client_usage (
    period_start timestamptz NOT NULL,
    client       cidr        NOT NULL,
    chunks       bigint      NOT NULL,
    PRIMARY KEY (client, period_start)
);

-- Finds the periods that are over, to delete them.
CREATE INDEX client_usage_period ON apidrive.client_usage (period_start);

COMMENT ON TABLE apidrive.client_usage IS 'One row per client address and period of the rate limit';
COMMENT ON COLUMN apidrive.client_usage.period_start IS 'Start of the period';
COMMENT ON COLUMN apidrive.client_usage.client IS 'Address of the client; for IPv6 its /64 network';
COMMENT ON COLUMN apidrive.client_usage.chunks IS 'Chunks that the client stored in the period';

CREATE TABLE apidrive.client_limit (
    client cidr        NOT NULL PRIMARY KEY,
    chunks bigint      CHECK (chunks >= 0),
    set_at timestamptz NOT NULL DEFAULT now()
);

COMMENT ON TABLE apidrive.client_limit IS
    'One row per client address with its own rate limit, set by an administrator';
COMMENT ON COLUMN apidrive.client_limit.client IS 'Address of the client; for IPv6 its /64 network';
COMMENT ON COLUMN apidrive.client_limit.chunks IS 'Chunks that the client may store in a period; null: no limit';
COMMENT ON COLUMN apidrive.client_limit.set_at IS 'When an administrator set the limit';

-- Each copy of a chunk has these rows, so a node decides alone whether an owner was the only one.
CREATE TABLE apidrive.lease_owner (
    chunk uuid             NOT NULL REFERENCES apidrive.chunk ON DELETE CASCADE,
    owner text COLLATE "C" NOT NULL,
    PRIMARY KEY (chunk, owner)
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_analyze_scale_factor = 0.02);

COMMENT ON TABLE apidrive.lease_owner IS 'One row per chunk and client that stored it with a lease';
COMMENT ON COLUMN apidrive.lease_owner.chunk IS 'Id of the chunk';
COMMENT ON COLUMN apidrive.lease_owner.owner IS 'The slot counts against this account ID, address CIDR, or operator';

-- ====================================================================================================================
-- 7. This node and its peers
-- ====================================================================================================================

CREATE TABLE apidrive.node (
    only_one         boolean     NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    id               uuid        NOT NULL DEFAULT gen_random_uuid(),
    created_at       timestamptz NOT NULL DEFAULT now(),
    started_at       timestamptz NOT NULL DEFAULT now(),
    key              bytea       CHECK (octet_length(key) = 64),
    sequence         bigint      NOT NULL DEFAULT 0 CHECK (sequence >= 0),
    role             text        CHECK (role IN ('full', 'storage')),
    called_as        uuid,
    declared         text        NOT NULL DEFAULT 'active'
                                 CHECK (declared IN ('active', 'read-only', 'draining', 'left')),
    last_checked_pin uuid        NOT NULL DEFAULT '00000000-0000-0000-0000-000000000000'
);

COMMENT ON TABLE apidrive.node IS 'One row: the identity of this node, shared by all servers that use this database';
COMMENT ON COLUMN apidrive.node.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN apidrive.node.id IS 'Id of this node: a hash of its public key, random until the node first starts';
COMMENT ON COLUMN apidrive.node.created_at IS 'When the row was created';
COMMENT ON COLUMN apidrive.node.started_at IS
    'When a server last started on this database; distinguishes it from a copy that is in use at the same time';
COMMENT ON COLUMN apidrive.node.key IS 'Secret: Ed25519 seed and public key; null until the node first starts';
COMMENT ON COLUMN apidrive.node.sequence IS 'Number of the last announcement of this node';
COMMENT ON COLUMN apidrive.node.role IS
    'full: the node has the master key, and does not start without it; storage: it has not; '
    'null until it first starts';
COMMENT ON COLUMN apidrive.node.called_as IS
    'Id of the node that peers expect at this address while its drive is empty, a sign of a wiped disk; null: none';
COMMENT ON COLUMN apidrive.node.declared IS 'What an administrator set: active, read-only, draining or left';
COMMENT ON COLUMN apidrive.node.last_checked_pin IS
    'An interrupted check of the pins goes on after this one; zeros: no check is unfinished';

INSERT INTO apidrive.node DEFAULT VALUES;

-- Sets the key and id of this node if it has none. The role of the node may not update these columns, so that it can
-- never turn this node into another one.
CREATE FUNCTION apidrive.init_node_key(new_key bytea, new_id uuid) RETURNS void
    LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, pg_temp
    AS 'UPDATE apidrive.node SET key = new_key, id = new_id WHERE key IS NULL';

REVOKE ALL ON FUNCTION apidrive.init_node_key(bytea, uuid) FROM PUBLIC;

-- A node that starts joins the network through these peers. Rows are written in batches and can be some seconds old.
CREATE TABLE apidrive.peer (
    id           uuid        NOT NULL PRIMARY KEY,
    network      text        NOT NULL,
    announcement bytea       NOT NULL CHECK (octet_length(announcement) <= 768),
    sequence     bigint      NOT NULL,
    observed     text        NOT NULL CHECK (observed IN ('alive', 'suspect', 'dead')),
    since        timestamptz NOT NULL,
    url          text        NOT NULL,
    zone         text        NOT NULL,
    group_name   text        NOT NULL,
    declared     text        NOT NULL CHECK (declared IN ('active', 'read-only', 'draining', 'left')),
    slots        bigint      NOT NULL,
    weight       bigint      NOT NULL,
    preferred    boolean     NOT NULL,
    version      text        NOT NULL,
    directory    uuid,
    is_lost      boolean     NOT NULL DEFAULT false
);

CREATE INDEX peer_lost ON apidrive.peer (id) WHERE is_lost;

COMMENT ON TABLE apidrive.peer IS 'One row per node of the network, this node included';
COMMENT ON COLUMN apidrive.peer.id IS 'Id of the node';
COMMENT ON COLUMN apidrive.peer.network IS 'Name of the network (APIDRIVE_NETWORK)';
COMMENT ON COLUMN apidrive.peer.announcement IS
    'The last announcement, signed by the node; url and the columns after it are copied from it';
COMMENT ON COLUMN apidrive.peer.sequence IS 'Number of the last announcement';
COMMENT ON COLUMN apidrive.peer.observed IS 'Whether the node answers: alive, suspect or dead';
COMMENT ON COLUMN apidrive.peer.since IS 'Start of the observed state, by the clock of this database';
COMMENT ON COLUMN apidrive.peer.url IS 'URL at which other nodes reach the node';
COMMENT ON COLUMN apidrive.peer.zone IS 'Zone of the node; copies of a chunk are spread over zones';
COMMENT ON COLUMN apidrive.peer.group_name IS 'Group under which the node is listed (APIDRIVE_GROUP)';
COMMENT ON COLUMN apidrive.peer.declared IS 'What its administrator set: active, read-only, draining or left';
COMMENT ON COLUMN apidrive.peer.slots IS 'Number of slots of the node';
COMMENT ON COLUMN apidrive.peer.weight IS 'Share of the network''s chunks, relative to the weights of other nodes';
COMMENT ON COLUMN apidrive.peer.preferred IS 'Whether clients should ask this node first';
COMMENT ON COLUMN apidrive.peer.version IS 'Version of API Drive that the node runs';
COMMENT ON COLUMN apidrive.peer.directory IS 'Id of the directory that the node serves; null for a storage node';
COMMENT ON COLUMN apidrive.peer.is_lost IS
    'Whether an operator has given the node up: it is forgotten once it is dead, unless it announces itself again';

CREATE TABLE apidrive.admin_session (
    id      uuid        NOT NULL PRIMARY KEY,
    hash    text        NOT NULL,
    is_link boolean     NOT NULL,
    ends_at timestamptz NOT NULL
);

COMMENT ON TABLE apidrive.admin_session IS
    'Links from ''apidrive admin-link'', and the sessions that they opened without the directory';
COMMENT ON COLUMN apidrive.admin_session.id IS 'The public part of the token';
COMMENT ON COLUMN apidrive.admin_session.hash IS 'SHA-256 of the secret part of the token';
COMMENT ON COLUMN apidrive.admin_session.is_link IS 'True for a link, which works once; false for a session';
COMMENT ON COLUMN apidrive.admin_session.ends_at IS 'When the link or session stops working';

-- ====================================================================================================================
-- 8. What the node knows of the directory
-- ====================================================================================================================
-- Chunks and pages are served without the directory, so a node remembers who may store and read chunks, and the name,
-- logo and colour of the drive.

-- A node compares the directory with this row before it uses it, and so notices an empty, foreign or restored
-- database.
CREATE TABLE apidrive.known_directory (
    only_one  boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    id        uuid    NOT NULL,
    epoch     bigint  NOT NULL,
    heartbeat bigint  NOT NULL
);

COMMENT ON TABLE apidrive.known_directory IS 'At most one row: the directory of the drive that this node belongs to';
COMMENT ON COLUMN apidrive.known_directory.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN apidrive.known_directory.id IS 'Id of the directory';
COMMENT ON COLUMN apidrive.known_directory.epoch IS 'Highest epoch that this node has seen';
COMMENT ON COLUMN apidrive.known_directory.heartbeat IS
    'Last heartbeat of this node that the directory confirmed in that epoch';

CREATE TABLE apidrive.known_policy (
    only_one boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    policy   jsonb   NOT NULL
);

COMMENT ON TABLE apidrive.known_policy IS 'At most one row: the last policy of the drive that this node has learned';
COMMENT ON COLUMN apidrive.known_policy.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN apidrive.known_policy.policy IS 'The policy, in the form of /api/admin/policy';

CREATE TABLE apidrive.known_brand (
    only_one boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    brand    jsonb   NOT NULL
);

COMMENT ON TABLE apidrive.known_brand IS 'At most one row: the last brand of the drive that this node has learned';
COMMENT ON COLUMN apidrive.known_brand.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN apidrive.known_brand.brand IS 'The brand, in the form of /api/admin/brand, and its version';

-- ====================================================================================================================
-- 9. Dumps of the directory
-- ====================================================================================================================
-- Dumps are not chunks: only a directory can say which pins are still needed, but a dump must outlast its directory,
-- and a command must be able to read it while no node runs.

CREATE TABLE apidrive.directory_dump (
    sha256      bytea       NOT NULL PRIMARY KEY CHECK (octet_length(sha256) = 32),
    directory   uuid        NOT NULL,
    epoch       bigint      NOT NULL,
    dumped_at   timestamptz NOT NULL,
    size        bigint      NOT NULL,
    signed      bytea       NOT NULL,
    is_complete boolean     NOT NULL DEFAULT false
);

COMMENT ON TABLE apidrive.directory_dump IS 'One row per dump of the directory that this node knows of';
COMMENT ON COLUMN apidrive.directory_dump.sha256 IS 'SHA-256 of the encrypted dump; its first 12 digits are its id';
COMMENT ON COLUMN apidrive.directory_dump.directory IS 'Id of the directory';
COMMENT ON COLUMN apidrive.directory_dump.epoch IS 'Epoch of the directory';
COMMENT ON COLUMN apidrive.directory_dump.dumped_at IS 'When the dump began';
COMMENT ON COLUMN apidrive.directory_dump.size IS 'Bytes of the encrypted dump';
COMMENT ON COLUMN apidrive.directory_dump.signed IS
    'The description of the dump, signed by the directory; the columns before this one are copied from it';
COMMENT ON COLUMN apidrive.directory_dump.is_complete IS 'Whether this node has all bytes, and has verified them';

CREATE TABLE apidrive.directory_dump_part (
    sha256 bytea   NOT NULL REFERENCES apidrive.directory_dump ON DELETE CASCADE,
    number integer NOT NULL CHECK (number >= 0),
    data   bytea   NOT NULL CHECK (octet_length(data) <= 1048576),
    PRIMARY KEY (sha256, number)
);

-- Encrypted bytes do not compress.
ALTER TABLE apidrive.directory_dump_part ALTER COLUMN data SET STORAGE EXTERNAL;

COMMENT ON TABLE apidrive.directory_dump_part IS 'One row per MiB of the dumps of which this node has a copy';
COMMENT ON COLUMN apidrive.directory_dump_part.sha256 IS 'SHA-256 of the whole dump';
COMMENT ON COLUMN apidrive.directory_dump_part.number IS 'Position in the dump, from 0';
COMMENT ON COLUMN apidrive.directory_dump_part.data IS 'The bytes, which only the master key opens';

-- ====================================================================================================================
-- 10. Sums of chunks
-- ====================================================================================================================
-- Sums of the chunks in each range of ids, so that nodes compare and count chunks without reading them. Triggers
-- append each change to chunk_change, where no writer waits for another, and a job adds those rows to chunk_sum. In
-- every snapshot, the two tables together describe exactly the undamaged rows of chunk.

CREATE AGGREGATE apidrive.bit_xor(bigint) (SFUNC = int8xor, STYPE = bigint, COMBINEFUNC = int8xor, PARALLEL = SAFE);

COMMENT ON AGGREGATE apidrive.bit_xor(bigint) IS 'The bit_xor of PostgreSQL 14, which 13 lacks; for checksums';

-- Returns the first 16 bits of an id, as a number from 0 to 65,535.
CREATE FUNCTION apidrive.id_prefix(id uuid) RETURNS integer LANGUAGE sql IMMUTABLE AS $$
    SELECT (get_byte(uuid_send(id), 0) << 8) | get_byte(uuid_send(id), 1)
$$;

-- Each chunk is in two rows: a coarse one, to compare all chunks, and a fine one, to locate a difference. The
-- fillfactor keeps the updates HOT.
CREATE TABLE apidrive.chunk_sum (
    bits     smallint NOT NULL CHECK (bits IN (10, 16)),
    copies   smallint NOT NULL,
    prefix   integer  NOT NULL,
    chunks   bigint   NOT NULL,
    checksum bigint   NOT NULL,
    PRIMARY KEY (bits, prefix, copies)
) WITH (fillfactor = 70);

COMMENT ON TABLE apidrive.chunk_sum IS 'One row per range of ids and number of copies: the undamaged chunks in it';
COMMENT ON COLUMN apidrive.chunk_sum.bits IS 'Number of leading bits that the ids of the range have in common';
COMMENT ON COLUMN apidrive.chunk_sum.copies IS 'Copies that the network should have of these chunks';
COMMENT ON COLUMN apidrive.chunk_sum.prefix IS 'First 16 bits of the lowest id of the range';
COMMENT ON COLUMN apidrive.chunk_sum.chunks IS 'Number of chunks';
COMMENT ON COLUMN apidrive.chunk_sum.checksum IS 'XOR of uuid_hash_extended(id, pins) over these chunks';

CREATE TABLE apidrive.chunk_change (
    prefix   integer  NOT NULL,
    copies   smallint NOT NULL,
    chunks   bigint   NOT NULL,
    checksum bigint   NOT NULL
) WITH (autovacuum_vacuum_cost_limit = 1000);

-- The table has no key, which would slow each write. Without this, a DBA's publication would forbid deletions.
ALTER TABLE apidrive.chunk_change REPLICA IDENTITY FULL;

COMMENT ON TABLE apidrive.chunk_change IS
    'One row per change of the chunks in a range that chunk_sum does not have yet';
COMMENT ON COLUMN apidrive.chunk_change.prefix IS 'First 16 bits of the ids';
COMMENT ON COLUMN apidrive.chunk_change.copies IS 'Copies that the network should have of these chunks';
COMMENT ON COLUMN apidrive.chunk_change.chunks IS 'Number of chunks that were added; negative: removed';
COMMENT ON COLUMN apidrive.chunk_change.checksum IS 'XOR of uuid_hash_extended(id, pins) over these chunks';

-- Records the rows that a statement has inserted (argument 1) or deleted (argument -1).
CREATE FUNCTION apidrive.record_chunk_rows() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO apidrive.chunk_change (prefix, copies, chunks, checksum)
    SELECT apidrive.id_prefix(id), copies, count(*) * TG_ARGV[0]::integer,
           apidrive.bit_xor(uuid_hash_extended(id, pins))
      FROM changed WHERE damaged_at IS NULL
     GROUP BY 1, 2;
    RETURN NULL;
END
$$;

-- Records an update as the removal of the old row and the addition of the new one.
CREATE FUNCTION apidrive.record_chunk_update() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO apidrive.chunk_change (prefix, copies, chunks, checksum)
    SELECT apidrive.id_prefix(id), copies, chunks, uuid_hash_extended(id, pins)
      FROM (VALUES (OLD.id, OLD.copies, OLD.pins, OLD.damaged_at, -1),
                   (NEW.id, NEW.copies, NEW.pins, NEW.damaged_at, 1)) AS changed (id, copies, pins, damaged_at, chunks)
     WHERE damaged_at IS NULL;
    RETURN NULL;
END
$$;

CREATE TRIGGER record_insert AFTER INSERT ON apidrive.chunk REFERENCING NEW TABLE AS changed
    FOR EACH STATEMENT EXECUTE FUNCTION apidrive.record_chunk_rows('1');

CREATE TRIGGER record_delete AFTER DELETE ON apidrive.chunk REFERENCING OLD TABLE AS changed
    FOR EACH STATEMENT EXECUTE FUNCTION apidrive.record_chunk_rows('-1');

CREATE TRIGGER record_update AFTER UPDATE OF id, copies, pins, damaged_at ON apidrive.chunk FOR EACH ROW
    WHEN ((OLD.id, OLD.copies, OLD.pins, OLD.damaged_at IS NULL)
          <> (NEW.id, NEW.copies, NEW.pins, NEW.damaged_at IS NULL))
    EXECUTE FUNCTION apidrive.record_chunk_update();

-- The sums also stay right when a session loads rows with session_replication_role = replica.
ALTER TABLE apidrive.chunk ENABLE ALWAYS TRIGGER record_insert, ENABLE ALWAYS TRIGGER record_delete,
    ENABLE ALWAYS TRIGGER record_update;

-- ====================================================================================================================
-- 11. Repair
-- ====================================================================================================================
-- The heal queue, the block list and the position of the scrub.

-- The transaction that stores a chunk also records here which replicas still lack it, so these hints survive a crash.
-- By default, autovacuum waits until a fifth of a table is dead rows, which is too late for millions of rows.
CREATE TABLE apidrive.heal (
    chunk      uuid        NOT NULL,
    node       uuid        NOT NULL,
    sources    uuid[]      NOT NULL DEFAULT '{}',
    attempts   integer     NOT NULL DEFAULT 0,
    created_at timestamptz NOT NULL,
    due_at     timestamptz NOT NULL,
    last_error text,
    PRIMARY KEY (chunk, node)
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_insert_scale_factor = 0.05,
        autovacuum_analyze_scale_factor = 0.02, autovacuum_vacuum_cost_limit = 1000);

-- Finds the next copies to make: chunks with the fewest known copies first, then those that have been due longest.
CREATE INDEX heal_by_urgency ON apidrive.heal (LEAST(cardinality(sources), 8), due_at);

-- Finds the copies that could not be made, which are rare.
CREATE INDEX heal_failing ON apidrive.heal (chunk, node) WHERE last_error IS NOT NULL;

COMMENT ON TABLE apidrive.heal IS 'One row per missing copy: the node lacks the chunk';
COMMENT ON COLUMN apidrive.heal.chunk IS 'Id of the chunk';
COMMENT ON COLUMN apidrive.heal.node IS 'Id of the node that lacks the chunk; may be this node';
COMMENT ON COLUMN apidrive.heal.sources IS 'Other nodes known to have the chunk';
COMMENT ON COLUMN apidrive.heal.attempts IS 'Number of attempts to make the copy';
COMMENT ON COLUMN apidrive.heal.created_at IS 'When the missing copy was recorded';
COMMENT ON COLUMN apidrive.heal.due_at IS 'When the next attempt may start; a running attempt postpones it';
COMMENT ON COLUMN apidrive.heal.last_error IS 'Why the last attempt failed; null: none has failed';

CREATE TABLE apidrive.block_list (
    chunk      uuid        NOT NULL PRIMARY KEY,
    version    bigint      NOT NULL CHECK (version >= 0),
    is_blocked boolean     NOT NULL,
    changed_at timestamptz NOT NULL,
    has_bytes  boolean     NOT NULL DEFAULT true,
    epoch      bigint      NOT NULL DEFAULT 0,
    signature  bytea       NOT NULL DEFAULT ''
);

COMMENT ON TABLE apidrive.block_list IS 'One row per chunk that an administrator blocked, or blocked and unblocked';
COMMENT ON COLUMN apidrive.block_list.chunk IS 'Id of the chunk; this node need not have it';
COMMENT ON COLUMN apidrive.block_list.version IS
    'Microseconds since 1970; if nodes disagree about a chunk, the highest version wins';
COMMENT ON COLUMN apidrive.block_list.is_blocked IS 'False after the chunk was unblocked';
COMMENT ON COLUMN apidrive.block_list.changed_at IS 'When this node learned of the change';
COMMENT ON COLUMN apidrive.block_list.has_bytes IS
    'Whether this node still has to delete the bytes if the chunk is blocked';
COMMENT ON COLUMN apidrive.block_list.epoch IS 'Epoch in which the directory signed the entry; 0 in an open network';
COMMENT ON COLUMN apidrive.block_list.signature IS
    'Public key, epoch and signature of the directory; empty in an open network';

CREATE TABLE apidrive.scrub_cursor (
    only_one   boolean     NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    began      timestamptz NOT NULL,
    table_name text        NOT NULL,
    page       bigint      NOT NULL,
    last_began timestamptz
) WITH (fillfactor = 10);

COMMENT ON TABLE apidrive.scrub_cursor IS 'At most one row: where the scrub continues after a restart';
COMMENT ON COLUMN apidrive.scrub_cursor.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN apidrive.scrub_cursor.began IS 'When the scrub started with the first chunk';
COMMENT ON COLUMN apidrive.scrub_cursor.table_name IS 'The table that the scrub reads; empty before the first';
COMMENT ON COLUMN apidrive.scrub_cursor.page IS 'Number of the next page of that table';
COMMENT ON COLUMN apidrive.scrub_cursor.last_began IS 'When the last complete pass began; null: none is complete';

-- ====================================================================================================================
-- 12. Replication status
-- ====================================================================================================================
-- How many copies the network has, as far as this node knows. The node computes the placement of chunks outside SQL,
-- so it writes the results here, to all tables in one transaction.

CREATE TABLE apidrive.replication_status (
    only_one boolean     NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    at       timestamptz NOT NULL
);

COMMENT ON TABLE apidrive.replication_status IS 'At most one row: when the replication status was last computed';
COMMENT ON COLUMN apidrive.replication_status.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN apidrive.replication_status.at IS 'When the copies were counted';

CREATE TABLE apidrive.replication_status_copies (
    wanted smallint,
    known  smallint NOT NULL,
    chunks bigint   NOT NULL CHECK (chunks > 0)
);

COMMENT ON TABLE apidrive.replication_status_copies IS 'Number of chunks by wanted and known copies';
COMMENT ON COLUMN apidrive.replication_status_copies.wanted IS
    'Copies that the network should have; null: unknown, as this node has none';
COMMENT ON COLUMN apidrive.replication_status_copies.known IS 'Copies known on nodes that answer';
COMMENT ON COLUMN apidrive.replication_status_copies.chunks IS 'Number of chunks';

CREATE TABLE apidrive.replication_status_risk (
    server uuid   NOT NULL PRIMARY KEY,
    chunks bigint NOT NULL CHECK (chunks > 0)
);

COMMENT ON TABLE apidrive.replication_status_risk IS 'One row per node that has the only known copy of some chunks';
COMMENT ON COLUMN apidrive.replication_status_risk.server IS 'Id of the node';
COMMENT ON COLUMN apidrive.replication_status_risk.chunks IS 'Number of these chunks';

CREATE TABLE apidrive.replication_status_partitions (
    complete   smallint NOT NULL PRIMARY KEY,
    partitions integer  NOT NULL CHECK (partitions > 0),
    chunks     bigint   NOT NULL
);

COMMENT ON TABLE apidrive.replication_status_partitions IS
    'Number of partitions of the id space that this node replicates, by complete copies';
COMMENT ON COLUMN apidrive.replication_status_partitions.complete IS 'Copies of the partition known to be complete';
COMMENT ON COLUMN apidrive.replication_status_partitions.partitions IS 'Number of partitions';
COMMENT ON COLUMN apidrive.replication_status_partitions.chunks IS 'Chunks of these partitions on this node';

CREATE TABLE apidrive.replication_status_comparison (
    server    uuid        NOT NULL PRIMARY KEY,
    at        timestamptz NOT NULL,
    different integer     NOT NULL,
    error     text
);

COMMENT ON TABLE apidrive.replication_status_comparison IS
    'One row per peer that answers: the result of the last sync with it';
COMMENT ON COLUMN apidrive.replication_status_comparison.server IS 'Id of the peer';
COMMENT ON COLUMN apidrive.replication_status_comparison.at IS 'When the two nodes were compared';
COMMENT ON COLUMN apidrive.replication_status_comparison.different IS
    'Partitions of the id space in which the two nodes differed';
COMMENT ON COLUMN apidrive.replication_status_comparison.error IS 'Why the comparison failed; null: it succeeded';

-- ====================================================================================================================
-- 13. Views for people and programs
-- ====================================================================================================================
-- They run with the rights of their owner, so a reader needs only USAGE on their schema and SELECT on the views.

CREATE SCHEMA IF NOT EXISTS apidrive_view;

COMMENT ON SCHEMA apidrive_view IS 'A stable interface: views keep their columns, and new columns are appended';

-- The scrub updates no row of an intact chunk. A complete pass has read all chunks that were stored before it began.
CREATE VIEW apidrive_view.chunks AS
SELECT id, size, encode(digest, 'hex') AS sha256, apidrive.real_time(stored_at) AS stored_at,
       apidrive.real_time(leased_until) AS leased_until, is_pinned, apidrive.real_time(damaged_at) AS damaged_at,
       apidrive.real_time(GREATEST(checked_at, (SELECT last_began FROM apidrive.scrub_cursor
                                                 WHERE last_began >= stored_at AND damaged_at IS NULL))) AS checked_at,
       expiry_partition, copies
  FROM apidrive.chunk;

COMMENT ON VIEW apidrive_view.chunks IS
    'One row per chunk on this node, expired chunks included until their slot is freed';
COMMENT ON COLUMN apidrive_view.chunks.id IS 'Id of the chunk';
COMMENT ON COLUMN apidrive_view.chunks.size IS 'Size in bytes';
COMMENT ON COLUMN apidrive_view.chunks.sha256 IS 'SHA-256 of the bytes';
COMMENT ON COLUMN apidrive_view.chunks.stored_at IS 'When the chunk was stored';
COMMENT ON COLUMN apidrive_view.chunks.leased_until IS
    'End of the lease, which each retrieval extends; in the past if the chunk has none';
COMMENT ON COLUMN apidrive_view.chunks.is_pinned IS
    'Whether a file or object needs the chunk, which keeps it without a lease';
COMMENT ON COLUMN apidrive_view.chunks.damaged_at IS
    'When the bytes were found not to match the SHA-256; null: they match';
COMMENT ON COLUMN apidrive_view.chunks.checked_at IS
    'The bytes matched the SHA-256 at this time or later; null: not known to have been read';
COMMENT ON COLUMN apidrive_view.chunks.expiry_partition IS
    'Number of the partition that holds the bytes; 0 or less: one for pinned chunks';
COMMENT ON COLUMN apidrive_view.chunks.copies IS 'Copies that the network should have';

-- Each part of the UNION uses an index, so the view reads no chunk of a file.
CREATE VIEW apidrive_view.expiry_calendar AS
SELECT ((leased_until + (SELECT apidrive.real_time(now()) - now())) AT TIME ZONE 'UTC')::date AS day,
       count(*) AS chunks, sum(size)::bigint AS bytes, sum(apidrive.chunk_room(expiry_partition, size)) AS room
  FROM (SELECT leased_until, size, expiry_partition FROM apidrive.chunk WHERE expiry_partition > 0 AND NOT is_pinned
         UNION ALL
        SELECT leased_until, size, expiry_partition FROM apidrive.chunk WHERE expiry_partition <= 0 AND NOT is_pinned)
       AS leased
 GROUP BY 1;

COMMENT ON VIEW apidrive_view.expiry_calendar IS
    'One row per day on which chunks expire, unless their leases are extended';
COMMENT ON COLUMN apidrive_view.expiry_calendar.day IS 'Day in UTC';
COMMENT ON COLUMN apidrive_view.expiry_calendar.chunks IS 'Number of chunks that expire on this day';
COMMENT ON COLUMN apidrive_view.expiry_calendar.bytes IS 'Bytes of these chunks';
COMMENT ON COLUMN apidrive_view.expiry_calendar.room IS 'Bytes of the slots that these chunks take; a slot has 65,536';

CREATE VIEW apidrive_view.expiry_partitions AS
SELECT expiry_partition, apidrive.real_time(starts_at) AS starts_at, apidrive.real_time(ends_at) AS ends_at,
       'apidrive.' || relname AS partition, pg_total_relation_size(pg_class.oid) AS bytes
  FROM (SELECT expiry_partition, starts_at, ends_at, 'chunk_data_' || expiry_partition AS name
          FROM apidrive.expiry_partition
         UNION ALL
        SELECT -part, NULL, NULL, concat_ws('_', first_table, NULLIF(part, 0))
          FROM apidrive.table_part WHERE first_table = 'chunk_data_0') AS expiry_partitions
  JOIN pg_class ON relname = name
  JOIN pg_namespace ON pg_namespace.oid = relnamespace AND nspname = 'apidrive';

COMMENT ON VIEW apidrive_view.expiry_partitions IS 'One row per partition of chunk_data';
COMMENT ON COLUMN apidrive_view.expiry_partitions.expiry_partition IS
    'Number of the partition; 0 or less: one for pinned chunks';
COMMENT ON COLUMN apidrive_view.expiry_partitions.starts_at IS
    'The partition holds chunks whose lease ends at this time or later; null: one for pinned chunks';
COMMENT ON COLUMN apidrive_view.expiry_partitions.ends_at IS
    'The partition is dropped soon after this time; null: never';
COMMENT ON COLUMN apidrive_view.expiry_partitions.partition IS 'Name of the table';
COMMENT ON COLUMN apidrive_view.expiry_partitions.bytes IS 'Size on disk in bytes, indexes included';

CREATE VIEW apidrive_view.slots AS
SELECT ceil(sum(room) / 65536)::bigint AS used, sum(bytes)::bigint AS bytes,
       (SELECT count(*) FROM apidrive.deferred_delete) AS deferred_deletes
  FROM apidrive.slot_shard;

COMMENT ON VIEW apidrive_view.slots IS 'One row: the slots in use; APIDRIVE_SLOTS sets how many there are';
COMMENT ON COLUMN apidrive_view.slots.used IS
    'Slots in use, rounded up: one for each single chunk; pieces and the chunks of files count by their size';
COMMENT ON COLUMN apidrive_view.slots.bytes IS 'Bytes of all chunks and pieces';
COMMENT ON COLUMN apidrive_view.slots.deferred_deletes IS 'Deleted chunks whose bytes are still on disk';

CREATE VIEW apidrive_view.pins AS
SELECT pin, chunk FROM apidrive.pin;

COMMENT ON VIEW apidrive_view.pins IS
    'One row per pin and chunk on this node: the chunk is kept for the file or object that has the pin';
COMMENT ON COLUMN apidrive_view.pins.pin IS
    'Id of the pin; begins with the first 8 bytes of the id of the node that releases it';
COMMENT ON COLUMN apidrive_view.pins.chunk IS 'Id of the chunk';

CREATE VIEW apidrive_view.shared AS
SELECT count(*) FILTER (WHERE uses > 1) AS chunks, COALESCE(sum(size) FILTER (WHERE uses > 1), 0)::bigint AS bytes,
       COALESCE(sum(size * uses), 0)::bigint AS logical_bytes
  FROM (SELECT size, (SELECT count(*) FROM apidrive.pin WHERE pin.chunk = chunk.id)
                     + (leased_until + (SELECT apidrive.real_time(now()) - now()) > now())::integer AS uses
          FROM apidrive.chunk) AS used;

COMMENT ON VIEW apidrive_view.shared IS
    'One row: the chunks that several files or objects contain; a lease counts as an object';
COMMENT ON COLUMN apidrive_view.shared.chunks IS 'Number of these chunks';
COMMENT ON COLUMN apidrive_view.shared.bytes IS 'Bytes of these chunks';
COMMENT ON COLUMN apidrive_view.shared.logical_bytes IS
    'Bytes of all chunks, counted once for each file and object that contains them';

CREATE VIEW apidrive_view.consumers AS
SELECT usage.client, usage.period_start, usage.chunks, allowed.client IS NOT NULL AS has_own_limit,
       allowed.chunks AS own_limit
  FROM apidrive.client_usage AS usage LEFT JOIN apidrive.client_limit AS allowed USING (client);

COMMENT ON VIEW apidrive_view.consumers IS 'One row per client address and period of the rate limit';
COMMENT ON COLUMN apidrive_view.consumers.client IS 'Address of the client; for IPv6 its /64 network';
COMMENT ON COLUMN apidrive_view.consumers.period_start IS 'Start of the period';
COMMENT ON COLUMN apidrive_view.consumers.chunks IS 'Chunks that the client stored in the period';
COMMENT ON COLUMN apidrive_view.consumers.has_own_limit IS 'Whether an administrator set a limit for this address';
COMMENT ON COLUMN apidrive_view.consumers.own_limit IS
    'That limit, in chunks per period; null: none was set, or no limit applies';

CREATE VIEW apidrive_view.peers AS
SELECT id, url, zone, group_name, CASE WHEN declared = 'left' THEN 'left'
                                       WHEN observed IN ('suspect', 'dead') THEN observed
                                       ELSE declared END AS state,
       since, slots, weight, preferred, version, sequence, id = (SELECT node.id FROM apidrive.node) AS is_this_node,
       CASE WHEN directory IS NULL THEN 'storage' ELSE 'full' END AS role
  FROM apidrive.peer;

COMMENT ON VIEW apidrive_view.peers IS 'One row per node of the network, as this node saw it some seconds ago';
COMMENT ON COLUMN apidrive_view.peers.id IS 'Id of the node';
COMMENT ON COLUMN apidrive_view.peers.url IS 'URL at which other nodes reach the node';
COMMENT ON COLUMN apidrive_view.peers.zone IS 'Zone of the node; copies of a chunk are spread over zones';
COMMENT ON COLUMN apidrive_view.peers.group_name IS 'Group under which the node is listed (APIDRIVE_GROUP)';
COMMENT ON COLUMN apidrive_view.peers.state IS
    'suspect or dead if the node does not answer, else active, read-only, draining or left';
COMMENT ON COLUMN apidrive_view.peers.since IS 'When the node started or stopped answering';
COMMENT ON COLUMN apidrive_view.peers.slots IS 'Number of slots of the node';
COMMENT ON COLUMN apidrive_view.peers.weight IS
    'Share of the network''s chunks, relative to the weights of other nodes';
COMMENT ON COLUMN apidrive_view.peers.preferred IS 'Whether clients should ask this node first';
COMMENT ON COLUMN apidrive_view.peers.version IS 'Version of API Drive that the node runs';
COMMENT ON COLUMN apidrive_view.peers.sequence IS 'Number of the last announcement of the node';
COMMENT ON COLUMN apidrive_view.peers.is_this_node IS 'Whether the row is the node of this database';
COMMENT ON COLUMN apidrive_view.peers.role IS 'full: the node answers every request; storage: it only keeps chunks';

CREATE VIEW apidrive_view.blocks AS
SELECT chunk, apidrive.real_time(changed_at) AS since, has_bytes FROM apidrive.block_list WHERE is_blocked;

COMMENT ON VIEW apidrive_view.blocks IS 'One row per blocked chunk: no node stores or serves it';
COMMENT ON COLUMN apidrive_view.blocks.chunk IS 'Id of the chunk; this node need not have it';
COMMENT ON COLUMN apidrive_view.blocks.since IS 'When this node learned that the chunk is blocked';
COMMENT ON COLUMN apidrive_view.blocks.has_bytes IS
    'Whether the bytes are still to be deleted, which happens a day after this node learned of the block';

CREATE VIEW apidrive_view.heal_queue AS
SELECT heal.chunk, heal.node, cardinality(heal.sources) + (chunk.id IS NOT NULL)::integer AS copies_known,
       heal.attempts, apidrive.real_time(heal.created_at) AS created_at, apidrive.real_time(heal.due_at) AS due_at,
       heal.last_error
  FROM apidrive.heal LEFT JOIN apidrive.chunk ON chunk.id = heal.chunk AND chunk.damaged_at IS NULL;

COMMENT ON VIEW apidrive_view.heal_queue IS 'One row per missing copy: the node lacks the chunk';
COMMENT ON COLUMN apidrive_view.heal_queue.chunk IS 'Id of the chunk';
COMMENT ON COLUMN apidrive_view.heal_queue.node IS 'Id of the node that lacks the chunk';
COMMENT ON COLUMN apidrive_view.heal_queue.copies_known IS 'Copies known on this and other nodes';
COMMENT ON COLUMN apidrive_view.heal_queue.attempts IS 'Number of attempts to make the copy';
COMMENT ON COLUMN apidrive_view.heal_queue.created_at IS 'When the missing copy was recorded';
COMMENT ON COLUMN apidrive_view.heal_queue.due_at IS 'When the next attempt may start';
COMMENT ON COLUMN apidrive_view.heal_queue.last_error IS 'Why the last attempt failed; null: none has failed';

CREATE VIEW apidrive_view.under_replicated AS
SELECT chunk, count(*) AS missing, max(copies_known) AS known
  FROM apidrive_view.heal_queue
 GROUP BY chunk;

COMMENT ON VIEW apidrive_view.under_replicated IS 'One row per chunk that lacks copies';
COMMENT ON COLUMN apidrive_view.under_replicated.chunk IS 'Id of the chunk';
COMMENT ON COLUMN apidrive_view.under_replicated.missing IS 'Number of missing copies';
COMMENT ON COLUMN apidrive_view.under_replicated.known IS 'Number of known copies';

CREATE VIEW apidrive_view.copies AS
SELECT wanted, known, chunks, replication_status.at
  FROM apidrive.replication_status_copies CROSS JOIN apidrive.replication_status;

COMMENT ON VIEW apidrive_view.copies IS
    'Number of chunks by wanted and known copies: chunks on this node, and others known to lack a copy';
COMMENT ON COLUMN apidrive_view.copies.wanted IS
    'Copies that the network should have; null: unknown, as this node does not have the chunks';
COMMENT ON COLUMN apidrive_view.copies.known IS 'Copies known on nodes that answer';
COMMENT ON COLUMN apidrive_view.copies.chunks IS 'Number of chunks';
COMMENT ON COLUMN apidrive_view.copies.at IS 'When the copies were counted';

CREATE VIEW apidrive_view.risk AS
SELECT COALESCE(peers.id, replication_status_risk.server) AS server, peers.url, peers.state,
       COALESCE(replication_status_risk.chunks, 0) AS chunks, replication_status.at
  FROM apidrive_view.peers FULL JOIN apidrive.replication_status_risk ON replication_status_risk.server = peers.id
 CROSS JOIN apidrive.replication_status;

COMMENT ON VIEW apidrive_view.risk IS 'One row per node: the chunks that would be lost if it left';
COMMENT ON COLUMN apidrive_view.risk.server IS 'Id of the node';
COMMENT ON COLUMN apidrive_view.risk.url IS 'URL at which other nodes reach the node';
COMMENT ON COLUMN apidrive_view.risk.state IS 'As in apidrive_view.peers';
COMMENT ON COLUMN apidrive_view.risk.chunks IS 'Chunks without a known copy on another node that answers';
COMMENT ON COLUMN apidrive_view.risk.at IS 'When the copies were counted';

CREATE VIEW apidrive_view.partitions AS
SELECT complete, partitions, chunks, replication_status.at
  FROM apidrive.replication_status_partitions CROSS JOIN apidrive.replication_status;

COMMENT ON VIEW apidrive_view.partitions IS
    'Number of partitions of the id space that this node replicates, by complete copies';
COMMENT ON COLUMN apidrive_view.partitions.complete IS 'Copies of the partition known to be complete';
COMMENT ON COLUMN apidrive_view.partitions.partitions IS 'Number of partitions';
COMMENT ON COLUMN apidrive_view.partitions.chunks IS 'Chunks of these partitions on this node';
COMMENT ON COLUMN apidrive_view.partitions.at IS 'When the copies were counted';

CREATE VIEW apidrive_view.comparisons AS
SELECT server, at, different, error FROM apidrive.replication_status_comparison;

COMMENT ON VIEW apidrive_view.comparisons IS 'One row per peer that answers: the result of the last sync with it';
COMMENT ON COLUMN apidrive_view.comparisons.server IS 'Id of the peer';
COMMENT ON COLUMN apidrive_view.comparisons.at IS 'When the two nodes were compared';
COMMENT ON COLUMN apidrive_view.comparisons.different IS 'Partitions of the id space in which the two nodes differed';
COMMENT ON COLUMN apidrive_view.comparisons.error IS 'Why the comparison failed; null: it succeeded';

CREATE VIEW apidrive_view.objects AS
SELECT object.root, object.size, encode(sha1, 'hex') AS sha1, encode(sha256, 'hex') AS sha256,
       encode(sha512, 'hex') AS sha512, media_type, file_name, apidrive.real_time(chunk.stored_at) AS stored_at
  FROM apidrive.object JOIN apidrive.chunk ON chunk.id = object.root;

COMMENT ON VIEW apidrive_view.objects IS
    'One row per object whose root chunk is on this node, the bytes of files included';
COMMENT ON COLUMN apidrive_view.objects.root IS 'Id of the root chunk, by which clients retrieve the object';
COMMENT ON COLUMN apidrive_view.objects.size IS 'Size in bytes';
COMMENT ON COLUMN apidrive_view.objects.sha1 IS 'SHA-1 of the bytes';
COMMENT ON COLUMN apidrive_view.objects.sha256 IS 'SHA-256 of the bytes';
COMMENT ON COLUMN apidrive_view.objects.sha512 IS 'SHA-512 of the bytes';
COMMENT ON COLUMN apidrive_view.objects.media_type IS 'Media type that the client gave';
COMMENT ON COLUMN apidrive_view.objects.file_name IS 'File name that the client gave; null: none';
COMMENT ON COLUMN apidrive_view.objects.stored_at IS 'When this node got the root chunk';

CREATE VIEW apidrive_view.unreachable_owners AS
SELECT unreachable_owner.owner, apidrive.real_time(unreachable_owner.since) AS since,
       (SELECT min(url) FROM apidrive.peer WHERE left(directory::text, 18) = left(owner::text, 18)) AS url,
       (SELECT count(DISTINCT chunk) FROM apidrive.pin
         WHERE pin BETWEEN overlay(owner::text PLACING '0000-000000000000' FROM 20)::uuid
                       AND overlay(owner::text PLACING 'ffff-ffffffffffff' FROM 20)::uuid) AS chunks
  FROM apidrive.unreachable_owner;

COMMENT ON VIEW apidrive_view.unreachable_owners IS
    'One row per unreachable directory whose files and objects still have chunks pinned here';
COMMENT ON COLUMN apidrive_view.unreachable_owners.owner IS
    'The first 8 bytes of the directory''s id, followed by zeros';
COMMENT ON COLUMN apidrive_view.unreachable_owners.since IS 'When it first failed to answer';
COMMENT ON COLUMN apidrive_view.unreachable_owners.url IS 'URL of a node that serves it; null: none is known';
COMMENT ON COLUMN apidrive_view.unreachable_owners.chunks IS 'Number of chunks that it has pinned here';

-- ====================================================================================================================
-- 14. The history of migrations
-- ====================================================================================================================

-- Flyway creates its own table before this file runs, without comments.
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
