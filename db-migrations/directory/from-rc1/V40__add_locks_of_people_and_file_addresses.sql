-- People lock files too, and see each other's locks.
ALTER TABLE directory.lock
    ADD COLUMN is_personal boolean     NOT NULL DEFAULT false,
    ADD COLUMN created_at  timestamptz NOT NULL DEFAULT now();

COMMENT ON TABLE directory.lock IS 'One row per lock of a person or program; it stops the writes of all others';
COMMENT ON COLUMN directory.lock.is_personal IS
    'Whether all devices of the account hold the lock; false: only the program that knows its token';
COMMENT ON COLUMN directory.lock.created_at IS 'When the lock began';
COMMENT ON COLUMN directory.lock.ends_at IS 'When the lock ends; a job then deletes the row';

CREATE FUNCTION directory.note_changed_lock() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    changed directory.lock := COALESCE(NEW, OLD);
BEGIN
    INSERT INTO directory.changed_entry (space, entry)
    VALUES (changed.space, changed.entries[cardinality(changed.entries)]);
    RETURN NULL;
END
$$;

COMMENT ON FUNCTION directory.note_changed_lock() IS
    'Adds a row of changed_entry when a lock begins or ends, so that apps and pages list its folder again';

CREATE TRIGGER note_change AFTER INSERT OR DELETE ON directory.lock
    FOR EACH ROW EXECUTE FUNCTION directory.note_changed_lock();

ALTER TABLE directory.rewind ADD COLUMN may_break_locks boolean NOT NULL DEFAULT true;

COMMENT ON COLUMN directory.rewind.may_break_locks IS
    'Whether the one who began it may end the locks of others; false: it leaves their files alone';

-- The address of one file is a session, so it ends whenever the sessions of its account do.
ALTER TABLE directory.session
    DROP CONSTRAINT session_kind_check,
    ADD CONSTRAINT session_kind_check CHECK (kind IN ('browser', 'program', 'key', 'file')),
    ADD COLUMN parent     uuid REFERENCES directory.session ON DELETE CASCADE,
    ADD COLUMN file       bigint,
    ADD COLUMN file_name  text,
    ADD COLUMN seen_tag   text,
    ADD COLUMN lock_token uuid;

CREATE INDEX session_by_parent ON directory.session (parent) WHERE parent IS NOT NULL;

COMMENT ON COLUMN directory.session.kind IS
    'A browser has a cookie, a program a refresh token, a file an address; a key is sent as a cookie or as a token';
COMMENT ON COLUMN directory.session.parent IS 'Session that has asked for the address of a file; null: none';
COMMENT ON COLUMN directory.session.file IS 'Number of the only entry that the session may use; null for other kinds';
COMMENT ON COLUMN directory.session.file_name IS 'Name of that file in the address; null for other kinds';
COMMENT ON COLUMN directory.session.seen_tag IS
    'Hash of the bytes that the address has last read or written, and may replace; null: it cannot write';
COMMENT ON COLUMN directory.session.lock_token IS 'First lock that the address has taken and not released; null: none';
