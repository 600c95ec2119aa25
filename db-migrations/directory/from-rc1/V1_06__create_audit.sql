-- The audit log. Triggers keep its rows from being changed, or deleted within a year.

CREATE TABLE directory.audit (
    number  bigint      NOT NULL GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    at      timestamptz NOT NULL DEFAULT now(),
    actor   text        NOT NULL,
    client  cidr,
    action  text        NOT NULL,
    subject text        NOT NULL,
    outcome text        NOT NULL,
    server  text
);

-- Counts the recent rows of an actor.
CREATE INDEX audit_by_actor ON directory.audit (actor, at);

COMMENT ON TABLE directory.audit IS
    'One row per sign-in, change of an account, or action of an administrator; append-only, and kept for a year';
COMMENT ON COLUMN directory.audit.number IS 'Position in the order of the actions';
COMMENT ON COLUMN directory.audit.at IS 'When the action was done';
COMMENT ON COLUMN directory.audit.actor IS 'Name of the account or token';
COMMENT ON COLUMN directory.audit.client IS 'Address of the client; for IPv6 its /64 network; null: the command line';
COMMENT ON COLUMN directory.audit.action IS 'What was done';
COMMENT ON COLUMN directory.audit.subject IS 'What it was done to';
COMMENT ON COLUMN directory.audit.outcome IS 'Result of the action';
COMMENT ON COLUMN directory.audit.server IS 'URL of the server that did it; null for a change of the directory alone';

-- The role of the node has no privilege to change audit rows; the triggers stop the owner of the table as well.
CREATE FUNCTION directory.refuse_change() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RAISE EXCEPTION 'the audit table is append-only' USING ERRCODE = 'insufficient_privilege';
END
$$;

CREATE TRIGGER audit_is_append_only BEFORE UPDATE OR TRUNCATE ON directory.audit
    FOR EACH STATEMENT EXECUTE FUNCTION directory.refuse_change();

CREATE TRIGGER audit_is_kept_for_a_year BEFORE DELETE ON directory.audit
    FOR EACH ROW WHEN (OLD.at >= now() - interval '1 year') EXECUTE FUNCTION directory.refuse_change();

-- The function takes no argument, so a node cannot choose which rows go. The row of the first link stays: without
-- it, a node would write another link into its log.
CREATE FUNCTION directory.delete_old_audit_rows() RETURNS void
LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
    DELETE FROM directory.audit
     WHERE at < now() - interval '1 year' AND (actor, action) <> ('first start', 'create-link')
       AND number IN (SELECT number FROM directory.audit ORDER BY number LIMIT 100000)
$$;

REVOKE ALL ON FUNCTION directory.delete_old_audit_rows() FROM PUBLIC;

COMMENT ON FUNCTION directory.delete_old_audit_rows() IS 'Deletes up to 100,000 audit rows that are older than a year';
