-- What each account and each address has stored outside private spaces. Triggers keep the count, so that no statement
-- can forget it. They add a row for each change, and a job merges these rows: writers wait for no counter. Rows of
-- private spaces have no owner, and run no trigger.

CREATE TABLE directory.owner_usage (
    owner     text COLLATE "C" NOT NULL,
    day       date,
    cost      bigint           NOT NULL,
    row_bytes bigint           NOT NULL,
    bytes     bigint           NOT NULL,
    files     bigint           NOT NULL
) WITH (autovacuum_vacuum_scale_factor = 0.02);

CREATE INDEX owner_usage_by_owner ON directory.owner_usage (owner);

COMMENT ON TABLE directory.owner_usage IS
    'What an owner has stored outside private spaces: the sums over its rows; a single row may be negative';
COMMENT ON COLUMN directory.owner_usage.owner IS 'account ID, address CIDR, operator, or strangers for all addresses';
COMMENT ON COLUMN directory.owner_usage.day IS 'For rows of the log, which count for two days: their date; else null';
COMMENT ON COLUMN directory.owner_usage.cost IS 'Bytes that count against the quota, or the share of strangers';
COMMENT ON COLUMN directory.owner_usage.row_bytes IS 'Bytes in the directory, by the function row_bytes';
COMMENT ON COLUMN directory.owner_usage.bytes IS 'Size of the versions, objects and unfinished uploads';
COMMENT ON COLUMN directory.owner_usage.files IS 'Number of files, objects and unfinished uploads';

CREATE TABLE directory.leased_chunks (
    owner  text COLLATE "C" NOT NULL PRIMARY KEY,
    chunks bigint           NOT NULL
);

COMMENT ON TABLE directory.leased_chunks IS 'One row per account that has stored single chunks, as the nodes report';
COMMENT ON COLUMN directory.leased_chunks.owner IS 'account ID';
COMMENT ON COLUMN directory.leased_chunks.chunks IS 'Number of its chunks that have a lease; each takes a whole slot';

CREATE FUNCTION directory.used_outside(account uuid) RETURNS bigint
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET enable_seqscan = off AS $$
BEGIN
    RETURN COALESCE((SELECT sum(cost) FROM directory.owner_usage WHERE owner = 'account ' || account), 0)
         + COALESCE((SELECT chunks * 65536 FROM directory.leased_chunks WHERE owner = 'account ' || account), 0);
END
$$;

COMMENT ON FUNCTION directory.used_outside(uuid) IS
    'Returns the bytes that an account has stored outside its space, which count against its quota';

-- What one row holds. The size is null for a row that keeps no chunks.
CREATE TYPE directory.weight AS (text_bytes integer, size bigint, files integer);

-- A name is also stored in lower case, and in an index.
CREATE FUNCTION directory.weigh(directory.entry) RETURNS directory.weight LANGUAGE sql AS $$
    SELECT 3 * octet_length($1.key), NULL::bigint, ($1.version IS NOT NULL)::integer
$$;

-- A copy counts in full, because it keeps the bytes when the original is deleted.
CREATE FUNCTION directory.weigh(directory.version) RETURNS directory.weight LANGUAGE sql AS $$
    SELECT octet_length($1.media_type || $1.headers::text || $1.metadata::text),
           (SELECT size FROM directory.content WHERE space = $1.space AND content = $1.content), 0
$$;

CREATE FUNCTION directory.weigh(directory.dead_properties) RETURNS directory.weight LANGUAGE sql AS $$
    SELECT octet_length($1.properties::text), NULL::bigint, 0
$$;

CREATE FUNCTION directory.weigh(directory.trash) RETURNS directory.weight LANGUAGE sql AS $$
    SELECT octet_length($1.path), NULL::bigint, 0
$$;

CREATE FUNCTION directory.weigh(directory.object_pin) RETURNS directory.weight LANGUAGE sql AS $$
    SELECT 0, $1.size, 1
$$;

CREATE FUNCTION directory.weigh(directory.upload) RETURNS directory.weight LANGUAGE sql AS $$
    SELECT octet_length(concat($1.metadata, $1.media_type, $1.file_name)),
           CASE WHEN $1.root IS NULL THEN $1.received + $1.discarded END, ($1.root IS NULL)::integer
$$;

CREATE FUNCTION directory.weigh(directory.dtfc_name) RETURNS directory.weight LANGUAGE sql AS $$
    SELECT 2 * octet_length($1.name), NULL::bigint, 0
$$;

CREATE FUNCTION directory.weigh(directory.dtfc_tombstone) RETURNS directory.weight LANGUAGE sql AS $$
    SELECT 0, NULL::bigint, 0
$$;

-- A quota counts bytes. The share of strangers is a part of the slots, so it also counts the rows of two chunks: the
-- root and the last leaf. The class OwnerLimits has the same rule.
CREATE FUNCTION directory.cost(owner text, size bigint) RETURNS bigint LANGUAGE sql IMMUTABLE AS $$
    SELECT CASE WHEN size IS NULL THEN 0 WHEN owner LIKE 'address %' THEN size + 4096 ELSE size END
$$;

-- Twice what a row counts in the limit of a space: a public entry also has a right, and a version a content.
CREATE FUNCTION directory.row_bytes(weight directory.weight) RETURNS bigint LANGUAGE sql IMMUTABLE AS $$
    SELECT 512::bigint + weight.text_bytes
$$;

CREATE FUNCTION directory.add_usage(payer text, sign integer, weight directory.weight) RETURNS void
LANGUAGE plpgsql AS $$
DECLARE
    row_size bigint := directory.row_bytes(weight);
BEGIN
    INSERT INTO directory.owner_usage (owner, cost, row_bytes, bytes, files)
    SELECT counted, sign * (row_size + directory.cost(payer, weight.size)), sign * row_size,
           sign * COALESCE(weight.size, 0), sign * weight.files
      FROM (VALUES (payer), (CASE WHEN payer LIKE 'address %' THEN 'strangers' END)) AS owners (counted)
     WHERE counted IS NOT NULL;
END
$$;

CREATE FUNCTION directory.count_usage() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF TG_OP <> 'INSERT' THEN
        PERFORM directory.add_usage(OLD.owner, -1, directory.weigh(OLD));
    END IF;
    IF TG_OP <> 'DELETE' THEN
        PERFORM directory.add_usage(NEW.owner, 1, directory.weigh(NEW));
    END IF;
    RETURN NULL;
END
$$;

-- Each of these tables gets an index that finds what an administrator removes, and the triggers.
DO $$
DECLARE
    owned record;
BEGIN
    FOR owned IN SELECT * FROM (VALUES ('entry', 'key'), ('version', 'media_type, headers, metadata'),
                                       ('object_pin', 'size'), ('upload', 'received, discarded, root'),
                                       ('dead_properties', 'properties'), ('trash', 'path'),
                                       ('dtfc_name', 'name'), ('dtfc_tombstone', 'sha512')) AS tables (name, weighed)
    LOOP
        EXECUTE format($sql$
            CREATE INDEX %1$s_by_owner ON directory.%1$s (owner) WHERE owner IS NOT NULL;
            CREATE TRIGGER count_insert AFTER INSERT ON directory.%1$s FOR EACH ROW
                WHEN (NEW.owner IS NOT NULL) EXECUTE FUNCTION directory.count_usage();
            CREATE TRIGGER count_update AFTER UPDATE OF owner, %2$s ON directory.%1$s FOR EACH ROW
                WHEN (OLD.owner IS NOT NULL OR NEW.owner IS NOT NULL) EXECUTE FUNCTION directory.count_usage();
            CREATE TRIGGER count_delete AFTER DELETE ON directory.%1$s FOR EACH ROW
                WHEN (OLD.owner IS NOT NULL) EXECUTE FUNCTION directory.count_usage()
            $sql$, owned.name, owned.weighed);
    END LOOP;
END
$$;
