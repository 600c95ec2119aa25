-- Readers wait behind DROP INDEX, so it gives up soon. The first lock delays none, and waits for a running REINDEX.
-- It waits longer than deadlock_timeout, so that it cancels an autovacuum.
CREATE FUNCTION directory.drop_unfinished_indexes() RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '500ms' AS $$
DECLARE
    unfinished record;
BEGIN
    FOR unfinished IN
        SELECT indrelid, relname FROM pg_index JOIN pg_class ON oid = indexrelid
         WHERE relnamespace = 'directory'::regnamespace AND NOT indisvalid AND relname ~ '_cc(new|old)[0-9]*$'
    LOOP
        SET LOCAL lock_timeout = '2s';
        EXECUTE format('LOCK %s IN SHARE UPDATE EXCLUSIVE MODE', unfinished.indrelid::regclass);
        SET LOCAL lock_timeout = '500ms';
        EXECUTE format('DROP INDEX IF EXISTS directory.%I', unfinished.relname);
    END LOOP;
END
$$;

REVOKE ALL ON FUNCTION directory.drop_unfinished_indexes() FROM PUBLIC;

COMMENT ON FUNCTION directory.drop_unfinished_indexes() IS
    'Drops the invalid copies that an interrupted REINDEX CONCURRENTLY has left';
