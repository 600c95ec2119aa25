-- Sums and queues, so that no job and no page reads a whole space, or all spaces.

-- Where the bytes of each space are. A difference of the ledger can name a category, so a write adds no further row.

CREATE TABLE directory.ledger_detail (
    payer     text COLLATE "C" NOT NULL,
    category  text COLLATE "C" NOT NULL,
    size_bits smallint         NOT NULL,
    bytes     bigint           NOT NULL,
    units     bigint           NOT NULL,
    PRIMARY KEY (payer, category, size_bits)
) WITH (fillfactor = 50);

COMMENT ON TABLE directory.ledger_detail IS 'Where the bytes of a space are; read it with the function details';
COMMENT ON COLUMN directory.ledger_detail.payer IS 'space NUMBER; or drive, for the pieces of all spaces';
COMMENT ON COLUMN directory.ledger_detail.category IS
    'inline; object (all other contents, or their parts); moved LOCATION DATA PARITY (the objects that have pieces); '
    'fixed LOCATION DATA PARITY (the same, if a client chose the layout); or store ID (the pieces in a store)';
COMMENT ON COLUMN directory.ledger_detail.size_bits IS
    'Number of binary digits in the size of each object; 0 for inline contents and for pieces';
COMMENT ON COLUMN directory.ledger_detail.bytes IS 'Sum of the sizes';
COMMENT ON COLUMN directory.ledger_detail.units IS 'Number of pieces, or of the chunks that the sizes would fill';

ALTER TABLE directory.ledger_difference
    ADD size_bits smallint, ADD category text COLLATE "C", ADD bytes bigint, ADD units bigint;

COMMENT ON COLUMN directory.ledger_difference.category IS 'Category in ledger_detail that changes too; null: none';
COMMENT ON COLUMN directory.ledger_difference.size_bits IS 'As in ledger_detail';
COMMENT ON COLUMN directory.ledger_difference.bytes IS 'What to add to ledger_detail.bytes';
COMMENT ON COLUMN directory.ledger_difference.units IS 'What to add to ledger_detail.units';

-- A set outlives its content, so it needs the size to take it out of the sums.
ALTER TABLE directory.piece_set ADD plain_size bigint;

COMMENT ON COLUMN directory.piece_set.plain_size IS 'Size of the content or part before compression; null: as size';

UPDATE directory.piece_set AS sets SET plain_size = object.size
  FROM (SELECT space, content AS pin, size FROM directory.content WHERE multipart_tag IS NULL
         UNION ALL SELECT space, pin, size FROM directory.part) AS object
 WHERE (sets.space, sets.pin) = (object.space, object.pin) AND state = 'active' AND sets.size <> object.size;

CREATE FUNCTION directory.size_bits(size bigint) RETURNS smallint LANGUAGE sql IMMUTABLE AS $$
    SELECT length(ltrim(size::bit(64)::text, '0'))::smallint
$$;

CREATE FUNCTION directory.chunks_for(size bigint) RETURNS bigint LANGUAGE sql IMMUTABLE AS $$
    SELECT (size + 65535) / 65536
$$;

CREATE FUNCTION directory.detail_of(directory.piece_set)
RETURNS TABLE (payer text, category text, size_bits smallint, bytes bigint, units bigint) LANGUAGE sql STABLE AS $$
    SELECT 'space ' || $1.space,
           concat_ws(' ', CASE WHEN $1.is_fixed THEN 'fixed' ELSE 'moved' END, $1.location, $1.data_pieces,
                     $1.parity_pieces),
           directory.size_bits(size), size, directory.chunks_for(size)
      FROM (SELECT COALESCE($1.plain_size, $1.size)) AS plain (size) WHERE $1.state = 'active'
$$;

CREATE FUNCTION directory.detail_of(directory.piece)
RETURNS TABLE (payer text, category text, size_bits smallint, bytes bigint, units bigint) LANGUAGE sql STABLE AS $$
    SELECT payer, 'store ' || $1.store, 0::smallint, $1.size::bigint, 1::bigint
      FROM (VALUES ('space ' || $1.space), ('drive')) AS payers (payer) WHERE $1.store IS NOT NULL
$$;

CREATE FUNCTION directory.count_detail() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF TG_OP <> 'INSERT' THEN
        INSERT INTO directory.ledger_difference (payer, category, size_bits, bytes, units)
        SELECT payer, category, size_bits, -bytes, -units FROM directory.detail_of(OLD);
    END IF;
    IF TG_OP <> 'DELETE' THEN
        INSERT INTO directory.ledger_difference (payer, category, size_bits, bytes, units)
        SELECT * FROM directory.detail_of(NEW);
    END IF;
    RETURN NULL;
END
$$;

CREATE TRIGGER count_detail
    AFTER INSERT OR DELETE OR UPDATE OF space, size, plain_size, location, data_pieces, parity_pieces, is_fixed, state
    ON directory.piece_set FOR EACH ROW EXECUTE FUNCTION directory.count_detail();
CREATE TRIGGER count_detail AFTER INSERT OR DELETE OR UPDATE OF space, size, store
    ON directory.piece FOR EACH ROW EXECUTE FUNCTION directory.count_detail();

-- A content that was uploaded in parts has no category, because its parts are the objects.
CREATE OR REPLACE FUNCTION directory.count_content() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    sign integer := TG_ARGV[0];
BEGIN
    INSERT INTO directory.ledger_difference (payer, category, size_bits, stored_bytes, current_bytes, bytes, units)
    SELECT 'space ' || space, CASE WHEN inline IS NOT NULL THEN 'inline' WHEN multipart_tag IS NULL THEN 'object' END,
           CASE WHEN inline IS NULL THEN directory.size_bits(size) ELSE 0 END, sign * sum(size),
           sign * COALESCE(sum(size) FILTER (WHERE aes_key IS NULL), 0), sign * sum(size),
           sign * sum(directory.chunks_for(size))
      FROM changed GROUP BY space, 2, 3;
    RETURN NULL;
END
$$;

CREATE OR REPLACE FUNCTION directory.count_part() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    sign integer := TG_ARGV[0];
BEGIN
    INSERT INTO directory.ledger_difference (payer, category, size_bits, unfinished_bytes, bytes, units)
    SELECT 'space ' || space, CASE WHEN content IS NOT NULL THEN 'object' END, directory.size_bits(size),
           sign * COALESCE(sum(size) FILTER (WHERE upload IS NOT NULL), 0), sign * sum(size),
           sign * sum(directory.chunks_for(size))
      FROM changed GROUP BY space, 2, 3;
    RETURN NULL;
END
$$;

-- As before, but the two tables no longer have the same columns.
CREATE OR REPLACE FUNCTION directory.balance(wanted text) RETURNS directory.ledger LANGUAGE plpgsql STABLE
SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
DECLARE
    result directory.ledger;
BEGIN
    SELECT wanted, LEAST(1e18, COALESCE(sum(current_bytes), 0)), COALESCE(sum(stored_bytes), 0),
           COALESCE(sum(unfinished_bytes), 0), COALESCE(sum(deleted_bytes), 0), COALESCE(sum(files), 0) INTO result
      FROM (SELECT payer, current_bytes, stored_bytes, unfinished_bytes, deleted_bytes, files FROM directory.ledger
             UNION ALL
            SELECT payer, current_bytes, stored_bytes, unfinished_bytes, deleted_bytes, files
              FROM directory.ledger_difference) AS counted
     WHERE payer = wanted COLLATE "C";
    RETURN result;
END
$$;

CREATE FUNCTION directory.details(wanted text)
RETURNS TABLE (payer text, category text, size_bits smallint, bytes bigint, units bigint) LANGUAGE sql STABLE
SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
    SELECT payer, category, size_bits, sum(bytes)::bigint, sum(units)::bigint
      FROM (SELECT payer, category, size_bits, bytes, units FROM directory.ledger_detail
             UNION ALL SELECT payer, category, size_bits, bytes, units FROM directory.ledger_difference) AS counted
     WHERE payer = wanted COLLATE "C" AND category IS NOT NULL
     GROUP BY payer, category, size_bits HAVING sum(units) > 0
$$;

COMMENT ON FUNCTION directory.details(text) IS 'Returns the rows of ledger_detail of a payer, plus its differences';

CREATE FUNCTION directory.recount_details()
RETURNS TABLE (payer text, category text, size_bits smallint, bytes bigint, units bigint) LANGUAGE sql STABLE AS $$
    WITH object (space, category, size_bits, size) AS (
        SELECT space, CASE WHEN inline IS NULL THEN 'object' ELSE 'inline' END,
               CASE WHEN inline IS NULL THEN directory.size_bits(size) ELSE 0::smallint END, size
          FROM directory.content WHERE multipart_tag IS NULL
         UNION ALL
        SELECT space, 'object', directory.size_bits(size), size FROM directory.part WHERE content IS NOT NULL),
    counted (payer, category, size_bits, bytes, units) AS (
        SELECT 'space ' || space, category, size_bits, size, directory.chunks_for(size) FROM object
         UNION ALL SELECT detail.* FROM directory.piece_set, directory.detail_of(piece_set.*) AS detail
         UNION ALL SELECT detail.* FROM directory.piece, directory.detail_of(piece.*) AS detail)
    SELECT payer, category, size_bits, sum(bytes)::bigint, sum(units)::bigint
      FROM counted GROUP BY payer, category, size_bits HAVING sum(units) > 0
$$;

COMMENT ON FUNCTION directory.recount_details() IS
    'Returns what ledger_detail should have. Reads all contents and pieces of the directory';

INSERT INTO directory.ledger_detail SELECT * FROM directory.recount_details();

-- The queue of the job "file-history". The fold of the ledger marks a space, so writers never touch its row.

CREATE TABLE directory.space_history (
    space        integer     NOT NULL PRIMARY KEY REFERENCES directory.space ON DELETE CASCADE,
    is_changed   boolean     NOT NULL DEFAULT true,
    expires_at   timestamptz,
    due_at       timestamptz,
    counted_at   timestamptz NOT NULL DEFAULT 'epoch',
    took         interval    NOT NULL DEFAULT '0',
    bytes        bigint      NOT NULL DEFAULT 0,
    copied_bytes bigint      NOT NULL DEFAULT 0,
    hidden_bytes bigint      NOT NULL DEFAULT 0
) WITH (autovacuum_vacuum_scale_factor = 0.02);

CREATE INDEX space_history_changed ON directory.space_history (space) WHERE is_changed;
CREATE INDEX space_history_by_expiry ON directory.space_history (expires_at);
CREATE INDEX space_history_by_due ON directory.space_history (due_at);
CREATE INDEX space_history_by_size ON directory.space_history (bytes);

COMMENT ON TABLE directory.space_history IS
    'One row per private space that has been used: the last count of its history, and when the next work is due';
COMMENT ON COLUMN directory.space_history.space IS 'Number of the space';
COMMENT ON COLUMN directory.space_history.is_changed IS
    'Whether the space has changed since expires_at and due_at were computed';
COMMENT ON COLUMN directory.space_history.expires_at IS 'No version expires before this time; null: not yet computed';
COMMENT ON COLUMN directory.space_history.due_at IS 'When the history is counted next; null: only after a change';
COMMENT ON COLUMN directory.space_history.counted_at IS 'When the last count ended';
COMMENT ON COLUMN directory.space_history.took IS 'How long the last count took';
COMMENT ON COLUMN directory.space_history.bytes IS 'Size of the contents that only the history used';
COMMENT ON COLUMN directory.space_history.copied_bytes IS
    'Part of ledger.current_bytes that took no room, because copies share a content';
COMMENT ON COLUMN directory.space_history.hidden_bytes IS
    'Size of the files that S3 delete markers hid; they are in the folder of the trash, but are not history';

CREATE FUNCTION directory.note_changed_history() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    changed integer;
BEGIN
    IF TG_TABLE_NAME = 'space' THEN
        changed := NEW.space;
    ELSE
        changed := substr(NEW.payer, length('space ') + 1);
    END IF;
    INSERT INTO directory.space_history AS noted (space)
    SELECT space FROM directory.space WHERE space = changed AND account IS NOT NULL
        ON CONFLICT (space) DO UPDATE SET is_changed = true WHERE NOT noted.is_changed;
    RETURN NULL;
END
$$;

CREATE TRIGGER note_changed_history AFTER INSERT OR UPDATE ON directory.ledger FOR EACH ROW
    WHEN (NEW.payer LIKE 'space %') EXECUTE FUNCTION directory.note_changed_history();
CREATE TRIGGER note_changed_history AFTER UPDATE OF quota, history_days ON directory.space FOR EACH ROW
    EXECUTE FUNCTION directory.note_changed_history();

INSERT INTO directory.space_history (space) SELECT space FROM directory.space WHERE account IS NOT NULL;

-- The queue of the job "text-spaces". It has no key, so that no transaction waits for another.

CREATE TABLE directory.changed_space (space integer NOT NULL);

CREATE INDEX changed_space_by_space ON directory.changed_space (space);

COMMENT ON TABLE directory.changed_space IS 'One row per change that may begin or end the text index of a space';
COMMENT ON COLUMN directory.changed_space.space IS 'Number of the space, which may have been deleted';

CREATE FUNCTION directory.note_changed_space() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF TG_TABLE_NAME = 'space' THEN
        INSERT INTO directory.changed_space VALUES (COALESCE(NEW.space, OLD.space));
    ELSE
        INSERT INTO directory.changed_space SELECT space FROM directory.space;
    END IF;
    RETURN NULL;
END
$$;

CREATE TRIGGER note_changed_space AFTER INSERT OR DELETE OR UPDATE OF search_in_contents, key_id ON directory.space
    FOR EACH ROW EXECUTE FUNCTION directory.note_changed_space();
CREATE TRIGGER note_changed_space AFTER UPDATE ON directory.policy FOR EACH ROW
    WHEN (OLD.search_in_contents <> NEW.search_in_contents) EXECUTE FUNCTION directory.note_changed_space();

INSERT INTO directory.changed_space SELECT space FROM directory.space UNION SELECT space FROM directory.text_space;

-- Finds the rewinds that are not finished.
CREATE INDEX rewind_running ON directory.rewind (space) WHERE done < steps;

-- Lists the inline contents in pages. It begins with the time, so that writers only add to its last page.
CREATE INDEX content_inline ON directory.content (stored_at, content, space) WHERE inline IS NOT NULL;
