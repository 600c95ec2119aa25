-- The ledger counts what each payer has stored. Writers append their differences, so they wait for no counter, and the
-- job "fold" adds these to the payer's row. It replaces the counters of spaces and owners, and the limit on rows.

DROP FUNCTION directory.count_usage, directory.add_usage, directory.row_bytes, directory.cost, directory.unvacuumed,
    directory.text_bytes CASCADE;
DROP TYPE directory.weight CASCADE;
DROP TABLE directory.owner_usage, directory.row_usage, directory.release_count;

CREATE OR REPLACE VIEW directory.searchable_space AS
SELECT space, name, account, space.search_in_contents AND policy.search_in_contents AS has_text,
       CASE WHEN account IS NULL THEN 100000000
            ELSE GREATEST(16000000, COALESCE(quota, 9223372036854775807)) END AS text_limit
  FROM directory.space, (SELECT search_in_contents FROM directory.policy LIMIT 1) AS policy
 WHERE key_id IS NULL AND name NOT IN ('sos', 'dtfc');

ALTER TABLE directory.space DROP used, DROP stored, DROP parts, DROP row_limit;

COMMENT ON COLUMN directory.space.quota IS 'Limit for the result of the function used_bytes; null: none';

ALTER TABLE directory.policy ADD max_files bigint NOT NULL DEFAULT 100000000 CHECK (max_files > 0);

COMMENT ON COLUMN directory.policy.max_files IS 'Limit for ledger.files of each space';

UPDATE directory.pending_release
   SET payer = (SELECT 'space ' || space FROM directory.space WHERE name = substr(payer, 7))
 WHERE payer LIKE 'space %';

COMMENT ON COLUMN directory.pending_release.payer IS 'Payer in the ledger whose deleted bytes these are; null: none';

-- Bytes are numeric, because copies take no room, and so their sum has no bound.
CREATE TABLE directory.ledger (
    payer            text COLLATE "C" NOT NULL PRIMARY KEY,
    current_bytes    numeric          NOT NULL DEFAULT 0,
    stored_bytes     numeric          NOT NULL DEFAULT 0,
    unfinished_bytes numeric          NOT NULL DEFAULT 0,
    deleted_bytes    numeric          NOT NULL DEFAULT 0,
    files            bigint           NOT NULL DEFAULT 0
) WITH (fillfactor = 50);

COMMENT ON TABLE directory.ledger IS 'One row per payer that has stored something; add its rows of ledger_difference';
COMMENT ON COLUMN directory.ledger.payer IS
    'space NUMBER; or, for data outside private spaces: account ID, address CIDR, operator, strangers (all addresses)';
COMMENT ON COLUMN directory.ledger.current_bytes IS
    'Size of the files and objects. In a private space: without the history, and each copy counts';
COMMENT ON COLUMN directory.ledger.stored_bytes IS
    'Size of the contents of a space, with its history; copies share a content. 0 for other payers';
COMMENT ON COLUMN directory.ledger.unfinished_bytes IS 'Bytes that unfinished multipart and resumable uploads have';
COMMENT ON COLUMN directory.ledger.deleted_bytes IS 'Bytes that are deleted, and stay for the restore window';
COMMENT ON COLUMN directory.ledger.files IS
    'Number of folders and versions of files, also in the trash; outside spaces also objects, uploads, names of dtfc';

CREATE TABLE directory.ledger_difference (LIKE directory.ledger INCLUDING DEFAULTS INCLUDING COMMENTS)
    WITH (autovacuum_vacuum_scale_factor = 0.02);

CREATE INDEX ledger_difference_by_payer ON directory.ledger_difference (payer);

COMMENT ON TABLE directory.ledger_difference IS 'What transactions have added or freed since the last fold';

-- The table of differences is often empty, and a plan from that time would go on scanning it. Unlike a bitmap scan, an
-- index scan also marks the entries of folded rows, so that the next one skips them.
CREATE FUNCTION directory.balance(wanted text) RETURNS directory.ledger LANGUAGE plpgsql STABLE
SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
DECLARE
    result directory.ledger;
BEGIN
    SELECT wanted, LEAST(1e18, COALESCE(sum(current_bytes), 0)), COALESCE(sum(stored_bytes), 0),
           COALESCE(sum(unfinished_bytes), 0), COALESCE(sum(deleted_bytes), 0), COALESCE(sum(files), 0) INTO result
      FROM (SELECT * FROM directory.ledger UNION ALL SELECT * FROM directory.ledger_difference) AS counted
     WHERE payer = wanted COLLATE "C";
    RETURN result;
END
$$;

COMMENT ON FUNCTION directory.balance(text) IS
    'Returns the row of a payer plus its differences, with at most 1e18 current bytes; zeros for an unknown payer';

CREATE FUNCTION directory.growth(wanted text) RETURNS directory.ledger LANGUAGE plpgsql STABLE
SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
DECLARE
    result directory.ledger;
BEGIN
    SELECT wanted, COALESCE(sum(current_bytes), 0), COALESCE(sum(stored_bytes), 0),
           COALESCE(sum(unfinished_bytes), 0), COALESCE(sum(deleted_bytes), 0), COALESCE(sum(files), 0) INTO result
      FROM directory.ledger_difference
     WHERE payer = wanted COLLATE "C" AND xmin = pg_current_xact_id_if_assigned()::xid;
    RETURN result;
END
$$;

COMMENT ON FUNCTION directory.growth(text) IS 'Returns what the calling transaction has added for a payer so far';

CREATE OR REPLACE FUNCTION directory.used_outside(account uuid) RETURNS bigint
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET jit = off AS $$
BEGIN
    RETURN (SELECT current_bytes + unfinished_bytes FROM directory.balance('account ' || account))
         + COALESCE((SELECT chunks * 65536 FROM directory.leased_chunks WHERE owner = 'account ' || account), 0);
END
$$;

CREATE FUNCTION directory.used_bytes(space integer, account uuid) RETURNS bigint LANGUAGE sql STABLE AS $$
    SELECT (directory.balance('space ' || space)).current_bytes::bigint + directory.used_outside(account)
$$;

COMMENT ON FUNCTION directory.used_bytes(integer, uuid) IS
    'Returns what counts against the quota of a space: its current files, and what its account has stored elsewhere';

CREATE FUNCTION directory.payers(owner text) RETURNS SETOF text LANGUAGE sql IMMUTABLE AS $$
    SELECT owner WHERE owner IS NOT NULL UNION ALL SELECT 'strangers' WHERE owner LIKE 'address %'
$$;

COMMENT ON FUNCTION directory.payers(text) IS 'Returns the payers of a row: its owner, and for an address "strangers"';

-- Spaces. Triggers count all but the current bytes of a private space, which depend on where a file is in the tree.
-- The argument of a trigger is 1 for new rows, and -1 for old ones.

CREATE FUNCTION directory.count_entry() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    INSERT INTO directory.ledger_difference (payer, files)
    SELECT 'space ' || space, TG_ARGV[0]::integer * count(*) FROM changed
     WHERE version IS NULL AND parent IS NOT NULL GROUP BY space;
    RETURN NULL;
END
$$;

CREATE FUNCTION directory.count_version() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    INSERT INTO directory.ledger_difference (payer, files)
    SELECT 'space ' || space, TG_ARGV[0]::integer * count(*) FROM changed GROUP BY space;
    RETURN NULL;
END
$$;

-- A content without a key is in a public space, which has no history: all its bytes are current.
CREATE FUNCTION directory.count_content() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    INSERT INTO directory.ledger_difference (payer, stored_bytes, current_bytes)
    SELECT 'space ' || space, TG_ARGV[0]::integer * sum(size),
           TG_ARGV[0]::integer * COALESCE(sum(size) FILTER (WHERE aes_key IS NULL), 0)
      FROM changed GROUP BY space;
    RETURN NULL;
END
$$;

CREATE FUNCTION directory.count_part() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    INSERT INTO directory.ledger_difference (payer, unfinished_bytes)
    SELECT 'space ' || space, TG_ARGV[0]::integer * sum(size) FROM changed WHERE upload IS NOT NULL GROUP BY space;
    RETURN NULL;
END
$$;

CREATE FUNCTION directory.count_pending_release() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    INSERT INTO directory.ledger_difference (payer, deleted_bytes)
    SELECT counted, TG_ARGV[0]::integer * sum(size) FROM changed, directory.payers(payer) AS counted GROUP BY counted;
    RETURN NULL;
END
$$;

DO $$
DECLARE
    counted record;
BEGIN
    FOR counted IN
        SELECT * FROM (VALUES ('entry', false), ('version', false), ('content', false), ('part', true),
                              ('pending_release', true)) AS tables (name, counts_updates),
                      (VALUES ('insert', 'new', 1), ('delete', 'old', -1), ('update', 'new', 1), ('update', 'old', -1))
                      AS events (event, side, sign)
         WHERE counts_updates OR event <> 'update'
    LOOP
        EXECUTE format($sql$
            CREATE TRIGGER count_%2$s_%3$s AFTER %2$s ON directory.%1$s REFERENCING %3$s TABLE AS changed
                FOR EACH STATEMENT EXECUTE FUNCTION directory.count_%1$s('%4$s')
            $sql$, counted.name, counted.event, counted.side, counted.sign);
    END LOOP;
END
$$;

-- Accounts and addresses. They pay for the rows that have an owner; those of private spaces have none.

CREATE TYPE directory.weight AS (current_bytes bigint, unfinished_bytes bigint, files integer);

CREATE FUNCTION directory.weigh(directory.entry) RETURNS directory.weight LANGUAGE sql STABLE AS $$
    SELECT 0::bigint, 0::bigint, ($1.version IS NULL)::integer
$$;

-- A copy counts in full, because it keeps the bytes when the original is deleted.
CREATE FUNCTION directory.weigh(directory.version) RETURNS directory.weight LANGUAGE sql STABLE AS $$
    SELECT (SELECT size FROM directory.content WHERE space = $1.space AND content = $1.content), 0::bigint, 1
$$;

CREATE FUNCTION directory.weigh(directory.object_pin) RETURNS directory.weight LANGUAGE sql STABLE AS $$
    SELECT $1.size, 0::bigint, 1
$$;

CREATE FUNCTION directory.weigh(directory.upload) RETURNS directory.weight LANGUAGE sql STABLE AS $$
    SELECT 0::bigint, CASE WHEN $1.root IS NULL THEN $1.received + $1.discarded ELSE 0 END, ($1.root IS NULL)::integer
$$;

CREATE FUNCTION directory.weigh(directory.dtfc_name) RETURNS directory.weight LANGUAGE sql STABLE AS $$
    SELECT 0::bigint, 0::bigint, 1
$$;

CREATE FUNCTION directory.weigh(directory.dtfc_tombstone) RETURNS directory.weight LANGUAGE sql STABLE AS $$
    SELECT 0::bigint, 0::bigint, 1
$$;

CREATE FUNCTION directory.count_owned() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF TG_OP <> 'INSERT' THEN
        INSERT INTO directory.ledger_difference (payer, current_bytes, unfinished_bytes, files)
        SELECT payer, -current_bytes, -unfinished_bytes, -files
          FROM directory.payers(OLD.owner) AS payer, directory.weigh(OLD) WHERE files > 0;
    END IF;
    IF TG_OP <> 'DELETE' THEN
        INSERT INTO directory.ledger_difference (payer, current_bytes, unfinished_bytes, files)
        SELECT payer, weight.* FROM directory.payers(NEW.owner) AS payer, directory.weigh(NEW) AS weight
         WHERE files > 0;
    END IF;
    RETURN NULL;
END
$$;

DO $$
DECLARE
    owned record;
BEGIN
    FOR owned IN SELECT * FROM (VALUES ('entry', 'owner'), ('version', 'owner'), ('object_pin', 'owner, size'),
                                       ('upload', 'owner, received, discarded, root'), ('dtfc_name', 'owner'),
                                       ('dtfc_tombstone', 'owner')) AS tables (name, weighed)
    LOOP
        EXECUTE format($sql$
            CREATE TRIGGER count_owned_insert AFTER INSERT ON directory.%1$s FOR EACH ROW
                WHEN (NEW.owner IS NOT NULL) EXECUTE FUNCTION directory.count_owned();
            CREATE TRIGGER count_owned_update AFTER UPDATE OF %2$s ON directory.%1$s FOR EACH ROW
                WHEN (OLD.owner IS NOT NULL OR NEW.owner IS NOT NULL) EXECUTE FUNCTION directory.count_owned();
            CREATE TRIGGER count_owned_delete AFTER DELETE ON directory.%1$s FOR EACH ROW
                WHEN (OLD.owner IS NOT NULL) EXECUTE FUNCTION directory.count_owned()
            $sql$, owned.name, owned.weighed);
    END LOOP;
END
$$;

-- A file that an S3 delete marker hides is in the trash without an end, and is not history. Each step looks up its
-- rows by index, because a directory that has just been restored has no statistics.
CREATE FUNCTION directory.recount()
RETURNS TABLE (payer text, current_bytes numeric, stored_bytes numeric, unfinished_bytes numeric,
               deleted_bytes numeric, files bigint) LANGUAGE sql STABLE AS $$
    WITH RECURSIVE live (space, entry, is_folder) AS (
        SELECT space, entry, true FROM directory.entry JOIN directory.space USING (space)
         WHERE parent IS NULL AND key = '/' AND account IS NOT NULL
         UNION ALL
        SELECT space, entry, true FROM directory.trash WHERE ends_at >= '9999-01-01Z'
         UNION ALL
        SELECT child.* FROM live, LATERAL (
               SELECT space, entry, version IS NULL FROM directory.entry
                WHERE space = live.space AND parent = live.entry ORDER BY key OFFSET 0) AS child
         WHERE is_folder),
    owned (owner, weight) AS (
        SELECT owner, directory.weigh(entry.*) FROM directory.entry WHERE owner IS NOT NULL
         UNION ALL SELECT owner, directory.weigh(version.*) FROM directory.version WHERE owner IS NOT NULL
         UNION ALL SELECT owner, directory.weigh(object_pin.*) FROM directory.object_pin
         UNION ALL SELECT owner, directory.weigh(upload.*) FROM directory.upload
         UNION ALL SELECT owner, directory.weigh(dtfc_name.*) FROM directory.dtfc_name
         UNION ALL SELECT owner, directory.weigh(dtfc_tombstone.*) FROM directory.dtfc_tombstone),
    counted (payer, current_bytes, stored_bytes, unfinished_bytes, deleted_bytes, files) AS (
        SELECT 'space ' || space, size, 0, 0, 0, 0 FROM live, LATERAL (
               SELECT (SELECT size FROM directory.content WHERE space = version.space AND content = version.content)
                 FROM directory.version
                WHERE space = live.space AND entry = live.entry AND retired_at IS NULL OFFSET 0) AS file (size)
         UNION ALL
        SELECT 'space ' || space, CASE WHEN aes_key IS NULL THEN size ELSE 0 END, size, 0, 0, 0 FROM directory.content
         UNION ALL SELECT 'space ' || space, 0, 0, size, 0, 0 FROM directory.part WHERE upload IS NOT NULL
         UNION ALL
        SELECT charged COLLATE "C", 0, 0, 0, size, 0 FROM directory.pending_release, directory.payers(payer) AS charged
         UNION ALL SELECT 'space ' || space, 0, 0, 0, 0, 1 FROM directory.version
         UNION ALL
        SELECT 'space ' || space, 0, 0, 0, 0, 1 FROM directory.entry WHERE version IS NULL AND parent IS NOT NULL
         UNION ALL
        SELECT payer COLLATE "C", (weight).current_bytes, 0, (weight).unfinished_bytes, 0, (weight).files
          FROM owned, directory.payers(owner) AS payer)
    SELECT payer, sum(current_bytes), sum(stored_bytes), sum(unfinished_bytes), sum(deleted_bytes), sum(files)
      FROM counted GROUP BY payer
    HAVING sum(stored_bytes) + sum(unfinished_bytes) + sum(deleted_bytes) + sum(files) > 0
$$;

COMMENT ON FUNCTION directory.recount() IS 'Returns what the ledger should have. Reads all files of the directory';

INSERT INTO directory.ledger SELECT * FROM directory.recount();
