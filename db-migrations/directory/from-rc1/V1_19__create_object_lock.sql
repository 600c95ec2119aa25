-- Object lock of S3. The triggers keep one rule for every protocol, job and administrator: a locked version keeps its
-- bytes, and stays where S3 finds it by bucket, key and version id. So it never becomes history, and the jobs that
-- remove history never meet one. A refusal has the SQLSTATE OL001, and a message for the client.
--
-- Each trigger is an AFTER trigger with a condition, so that files without locks cost at most one index lookup.

CREATE INDEX entry_with_object_lock ON directory.entry (space) WHERE has_object_lock;

CREATE FUNCTION directory.is_locked(retain_until timestamptz, legal_hold boolean) RETURNS boolean
LANGUAGE sql STABLE AS $$
    SELECT (retain_until > now() OR legal_hold) IS TRUE
$$;

COMMENT ON FUNCTION directory.is_locked(timestamptz, boolean) IS 'Whether a version with these values is locked now';

-- PL/pgSQL keeps the plan for the whole session; an SQL function would be planned for each statement.
CREATE FUNCTION directory.uses_object_lock(integer) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN EXISTS (SELECT FROM directory.entry WHERE space = $1 AND has_object_lock);
END
$$;

COMMENT ON FUNCTION directory.uses_object_lock(integer) IS 'Whether any folder of a space has object lock';

CREATE FUNCTION directory.lockable_key(integer, bigint) RETURNS TABLE (bucket bigint, key text)
LANGUAGE sql STABLE AS $$
    SELECT found.* FROM (
        SELECT entries[2], substr(path, strpos(path, '/') + 1) FROM directory.locate($1, $2) WHERE is_live
         UNION ALL
        SELECT bucket, key FROM directory.deleted_key
         WHERE space = $1 AND entry = $2
           AND (SELECT ends_at >= '9999-01-01Z' FROM directory.trash WHERE space = $1 AND entry = $2))
        AS found (bucket, key)
     WHERE (SELECT has_object_lock FROM directory.entry WHERE space = $1 AND entry = found.bucket)
$$;

COMMENT ON FUNCTION directory.lockable_key(integer, bigint) IS
    'Returns the bucket and S3 key of an entry of a space, also behind a delete marker; no row without object lock';

CREATE FUNCTION directory.files_below(integer, bigint) RETURNS SETOF bigint LANGUAGE sql STABLE AS $$
    WITH RECURSIVE below (entry, is_folder) AS (
        SELECT entry, version IS NULL FROM directory.entry WHERE space = $1 AND entry = $2
         UNION ALL
        SELECT child.* FROM below, LATERAL (
            SELECT entry, version IS NULL FROM directory.entry
             WHERE space = $1 AND parent = below.entry ORDER BY key OFFSET 0) AS child
         WHERE is_folder)
    SELECT entry FROM below WHERE NOT is_folder
$$;

COMMENT ON FUNCTION directory.files_below(integer, bigint) IS 'Returns a file of a space, or those below a folder';

CREATE FUNCTION directory.describe_lock(locked directory.version) RETURNS text LANGUAGE sql STABLE AS $$
    SELECT 'is locked ' || concat_ws(', and ',
        CASE WHEN locked.retain_until > now() THEN format('until %s UTC in %s mode',
            to_char(locked.retain_until AT TIME ZONE 'UTC', 'FMDD Mon YYYY, HH24:MI'), lower(locked.lock_mode)) END,
        CASE WHEN locked.legal_hold THEN 'until its legal hold is removed' END)
$$;

COMMENT ON FUNCTION directory.describe_lock(directory.version) IS 'Says for how long a version is locked';

-- The walk ends at the first locked file. The text has no names, because a link must not learn those above it.
CREATE FUNCTION directory.lock_refusal(integer, bigint) RETURNS text LANGUAGE sql STABLE AS $$
    SELECT CASE WHEN file = $2 THEN 'this file cannot be deleted, moved or renamed: a version of it '
                ELSE 'this folder cannot be deleted, moved or renamed: a file in it ' END || description
      FROM (SELECT * FROM directory.files_below($1, $2)
             UNION ALL
            SELECT entry FROM directory.deleted_key WHERE space = $1 AND bucket = $2 AND entry IS NOT NULL)
           AS files (file), LATERAL (
           SELECT directory.describe_lock(locked) FROM directory.version AS locked
            WHERE space = $1 AND entry = file AND directory.is_locked(retain_until, legal_hold)
            ORDER BY legal_hold IS TRUE DESC, retain_until DESC NULLS LAST LIMIT 1) AS longest (description)
     LIMIT 1
$$;

COMMENT ON FUNCTION directory.lock_refusal(integer, bigint) IS
    'Says why an entry of a space must stay where it is; null if nothing is locked in it or behind its markers';

CREATE FUNCTION directory.refuse_for_lock(reason text) RETURNS void LANGUAGE plpgsql STRICT AS $$
BEGIN
    RAISE USING ERRCODE = 'OL001', MESSAGE = reason;
END
$$;

COMMENT ON FUNCTION directory.refuse_for_lock(text) IS 'Fails with the SQLSTATE OL001, unless the reason is null';

-- Date, executable bit and tags may change, and the number. So may the pin, if the content itself gets a new one.
CREATE FUNCTION directory.protect_version() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF TG_OP = 'DELETE'
       OR (NEW.space, NEW.entry, NEW.s3_id, NEW.retired_at, NEW.stored_at, NEW.media_type, NEW.headers, NEW.metadata)
          IS DISTINCT FROM
          (OLD.space, OLD.entry, OLD.s3_id, OLD.retired_at, OLD.stored_at, OLD.media_type, OLD.headers, OLD.metadata)
       OR NEW.content <> OLD.content
          AND EXISTS (SELECT FROM directory.content WHERE space = OLD.space AND content = OLD.content) THEN
        PERFORM directory.refuse_for_lock(
            'this file cannot be deleted, moved or renamed: a version of it ' || directory.describe_lock(OLD));
    END IF;
    IF OLD.retain_until > now()
       AND (NEW.lock_mode = OLD.lock_mode AND NEW.retain_until >= OLD.retain_until) IS NOT TRUE
       AND (OLD.lock_mode = 'GOVERNANCE' AND current_setting('apidrive.bypass_governance', true) = 'on') IS NOT TRUE
    THEN
        PERFORM directory.refuse_for_lock(
            'the retention can only be extended: this version ' || directory.describe_lock(OLD));
    END IF;
    RETURN NULL;
END
$$;

CREATE TRIGGER protect_locked AFTER UPDATE OR DELETE ON directory.version FOR EACH ROW
    WHEN (OLD.retain_until > now() OR OLD.legal_hold) EXECUTE FUNCTION directory.protect_version();

CREATE FUNCTION directory.apply_default_retention(integer, bigint, integer) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    rule record;
BEGIN
    SELECT default_lock_mode AS mode, LEAST(default_lock_days, max_retention_days) AS days INTO rule
      FROM directory.entry, directory.policy
     WHERE space = $1 AND entry = (SELECT bucket FROM directory.lockable_key($1, $2))
       AND default_lock_mode IS NOT NULL;
    IF FOUND THEN
        UPDATE directory.version
           SET lock_mode = rule.mode, retain_until = date_trunc('second', now()) + rule.days * interval '24 hours',
               s3_id = COALESCE(s3_id, gen_random_uuid())
         WHERE ctid = ANY (ARRAY(
               SELECT unlocked.ctid FROM directory.files_below($1, $2) AS file, LATERAL (
                   SELECT ctid FROM directory.version
                    WHERE space = $1 AND entry = file AND version BETWEEN COALESCE($3, 1) AND COALESCE($3, 2147483647)
                      AND retired_at IS NULL AND (retain_until > now()) IS NOT TRUE OFFSET 0) AS unlocked));
    END IF;
END
$$;

COMMENT ON FUNCTION directory.apply_default_retention(integer, bigint, integer) IS
    'Gives the default retention of its bucket to a version of an entry of a space; for null, to all versions in it';

CREATE FUNCTION directory.retain_new_version() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM directory.apply_default_retention(NEW.space, NEW.entry, NEW.version);
    RETURN NULL;
END
$$;

-- Deferred, so that an S3 client's own retention comes first.
CREATE CONSTRAINT TRIGGER default_retention AFTER INSERT ON directory.version DEFERRABLE INITIALLY DEFERRED
    FOR EACH ROW
    WHEN (current_setting('apidrive.loading_dump', true) IS DISTINCT FROM 'on'
          AND directory.uses_object_lock(NEW.space))
    EXECUTE FUNCTION directory.retain_new_version();

-- A locked file may go behind a delete marker, which is an item of the trash without an end. protect_hidden_file
-- checks where it goes from there. A file that comes from another folder counts as a new one.
CREATE FUNCTION directory.protect_place() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    old_bucket bigint := (SELECT bucket FROM directory.lockable_key(OLD.space, OLD.parent));
BEGIN
    IF NOT (SELECT is_live FROM directory.locate(OLD.space, OLD.parent))
       OR NEW.version IS NOT NULL AND EXISTS (
           SELECT FROM directory.trash WHERE space = NEW.space AND entry = NEW.entry AND ends_at >= '9999-01-01Z') THEN
        RETURN NULL;
    END IF;
    IF old_bucket IS NOT NULL OR OLD.has_object_lock THEN
        PERFORM directory.refuse_for_lock(directory.lock_refusal(NEW.space, NEW.entry));
    END IF;
    IF old_bucket IS DISTINCT FROM (SELECT bucket FROM directory.lockable_key(NEW.space, NEW.parent)) THEN
        PERFORM directory.apply_default_retention(NEW.space, NEW.entry, NULL);
    END IF;
    RETURN NULL;
END
$$;

CREATE TRIGGER protect_locked AFTER UPDATE OF parent, key ON directory.entry FOR EACH ROW
    WHEN ((OLD.parent, OLD.key) <> (NEW.parent, NEW.key) AND directory.uses_object_lock(OLD.space))
    EXECUTE FUNCTION directory.protect_place();

CREATE FUNCTION directory.protect_bucket() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM directory.refuse_for_lock('object lock cannot be turned off');
    RETURN NULL;
END
$$;

CREATE TRIGGER object_lock_stays_on AFTER UPDATE OF has_object_lock ON directory.entry FOR EACH ROW
    WHEN (OLD.has_object_lock AND NOT NEW.has_object_lock) EXECUTE FUNCTION directory.protect_bucket();

CREATE FUNCTION directory.protect_hidden_file() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF EXISTS (SELECT FROM directory.version
                WHERE space = OLD.space AND entry = OLD.entry AND directory.is_locked(retain_until, legal_hold))
       AND NOT EXISTS (SELECT FROM directory.lockable_key(OLD.space, OLD.entry)
                        WHERE bucket = OLD.bucket AND key = OLD.key) THEN
        PERFORM directory.refuse_for_lock(directory.lock_refusal(OLD.space, OLD.entry));
    END IF;
    RETURN NULL;
END
$$;

-- Deferred, because a file that is restored leaves the trash before it gets its place back. The condition does not
-- ask whether the space uses object lock: the row may go because the last such bucket has just been deleted.
CREATE CONSTRAINT TRIGGER protect_locked AFTER UPDATE OR DELETE ON directory.deleted_key
    DEFERRABLE INITIALLY DEFERRED
    FOR EACH ROW WHEN (OLD.entry IS NOT NULL) EXECUTE FUNCTION directory.protect_hidden_file();

CREATE FUNCTION directory.protect_trash_item() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM directory.refuse_for_lock(directory.lock_refusal(OLD.space, OLD.entry));
    RETURN NULL;
END
$$;

CREATE TRIGGER protect_locked AFTER UPDATE OF ends_at ON directory.trash FOR EACH ROW
    WHEN (OLD.ends_at >= '9999-01-01Z') EXECUTE FUNCTION directory.protect_trash_item();
