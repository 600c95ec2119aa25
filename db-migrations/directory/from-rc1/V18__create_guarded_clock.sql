-- The guarded clock, by which rows and bytes are deleted for good. See the class GuardedClock.
CREATE TABLE directory.guarded_clock (
    only_one    boolean     NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    stops_at    timestamptz NOT NULL,
    compared_at timestamptz NOT NULL,
    set_back_at timestamptz,
    set_back_by interval
);

COMMENT ON TABLE directory.guarded_clock IS 'One row: how far deletions by time may follow the calendar';
COMMENT ON COLUMN directory.guarded_clock.only_one IS 'Always true, so that there is one row at most';
COMMENT ON COLUMN directory.guarded_clock.stops_at IS
    'The guarded clock shows no later time. Usually an hour ahead; it advances by at most a day each hour';
COMMENT ON COLUMN directory.guarded_clock.compared_at IS 'What the database''s clock showed at the last update';
COMMENT ON COLUMN directory.guarded_clock.set_back_at IS
    'When the database''s clock last went back by more than an hour; null: never, or an administrator has confirmed it';
COMMENT ON COLUMN directory.guarded_clock.set_back_by IS 'How far it went back then';

-- An existing drive continues from the last minute in which it ran.
INSERT INTO directory.guarded_clock (stops_at, compared_at)
SELECT counted_at + interval '1 hour', counted_at FROM directory.running_time;

-- LEAST ignores null: a new drive has no row yet, and nothing to lose.
CREATE FUNCTION directory.guarded(calendar timestamptz) RETURNS timestamptz
LANGUAGE plpgsql STABLE STRICT PARALLEL SAFE AS $$
BEGIN
    RETURN LEAST(calendar, (SELECT stops_at FROM directory.guarded_clock));
END
$$;

COMMENT ON FUNCTION directory.guarded(timestamptz) IS
    'Returns the time of the guarded clock, given the present time of the calendar';

CREATE OR REPLACE FUNCTION directory.delete_old_audit_rows() RETURNS void
LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
    DELETE FROM directory.audit
     WHERE at < (SELECT directory.guarded(now())) - interval '1 year'
       AND (actor, action) <> ('first start', 'create-link')
       AND number IN (SELECT number FROM directory.audit ORDER BY number LIMIT 100000)
$$;

-- Object locks end by the guarded clock. A version without a retention does not read it.
CREATE OR REPLACE FUNCTION directory.is_locked(retain_until timestamptz, legal_hold boolean) RETURNS boolean
LANGUAGE sql STABLE AS $$
    SELECT (retain_until IS NOT NULL AND retain_until > directory.guarded(now()) OR legal_hold) IS TRUE
$$;

CREATE OR REPLACE FUNCTION directory.describe_lock(locked directory.version) RETURNS text LANGUAGE sql STABLE AS $$
    SELECT 'is locked ' || concat_ws(', and ',
        CASE WHEN locked.retain_until > now() THEN format('until %s UTC in %s mode',
            to_char(locked.retain_until AT TIME ZONE 'UTC', 'FMDD Mon YYYY, HH24:MI'), lower(locked.lock_mode))
             WHEN locked.retain_until > directory.guarded(now())
             THEN 'until the drive has caught up with its clock, which jumped or ran on while it was off' END,
        CASE WHEN locked.legal_hold THEN 'until its legal hold is removed' END)
$$;

CREATE OR REPLACE FUNCTION directory.protect_version() RETURNS trigger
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
    IF OLD.retain_until > directory.guarded(now())
       AND (NEW.lock_mode = OLD.lock_mode AND NEW.retain_until >= OLD.retain_until) IS NOT TRUE
       AND (OLD.lock_mode = 'GOVERNANCE' AND current_setting('apidrive.bypass_governance', true) = 'on') IS NOT TRUE
    THEN
        PERFORM directory.refuse_for_lock(
            'the retention can only be extended: this version ' || directory.describe_lock(OLD));
    END IF;
    RETURN NULL;
END
$$;

DROP TRIGGER protect_locked ON directory.version;
CREATE TRIGGER protect_locked AFTER UPDATE OR DELETE ON directory.version FOR EACH ROW
    WHEN (OLD.retain_until IS NOT NULL AND OLD.retain_until > directory.guarded(now()) OR OLD.legal_hold)
    EXECUTE FUNCTION directory.protect_version();

CREATE OR REPLACE FUNCTION directory.apply_default_retention(integer, bigint, integer) RETURNS void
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
                      AND retired_at IS NULL AND NOT directory.is_locked(retain_until, false) OFFSET 0) AS unlocked));
    END IF;
END
$$;

-- Lets every node see that a dump is late.
ALTER TABLE directory.dump_status ADD COLUMN next_dump_at timestamptz;

COMMENT ON COLUMN directory.dump_status.next_dump_at IS
    'By when the job should have finished the next dump, or found that none is needed; null: it has done neither yet';
