-- Prepares a remote PostgreSQL server for partitions of a node's chunk_data. Run ops/postgresql/roles.sql there first,
-- then this file as a superuser in its database apidrive:
--   psql -X -v ON_ERROR_STOP=1 -d "REMOTE_CONNINFO" -f ops/spread/remote.sql
-- Tested by ops/test/spread.
CREATE SCHEMA IF NOT EXISTS apidrive_spread AUTHORIZATION apidrive_owner;
GRANT USAGE ON SCHEMA apidrive_spread TO apidrive;

-- The bytes are committed here just before the chunk's row is committed on the main server. A crash in between leaves
-- orphaned bytes of an unacknowledged chunk. This trigger deletes them when the chunk is stored again.
CREATE OR REPLACE FUNCTION apidrive_spread.replace_orphan() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    EXECUTE format('DELETE FROM apidrive_spread.%I WHERE id = $1', TG_TABLE_NAME) USING NEW.id;
    RETURN NEW;
END
$$;

DO $$
BEGIN
    IF current_setting('fsync') <> 'on' OR current_setting('full_page_writes') <> 'on'
       OR current_setting('synchronous_commit') IN ('off') THEN
        RAISE EXCEPTION 'fsync, full_page_writes or synchronous_commit is off: an acknowledged chunk could be lost';
    END IF;
END
$$;
