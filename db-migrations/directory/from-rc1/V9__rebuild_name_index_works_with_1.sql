CREATE FUNCTION directory.rebuild_name_index() RETURNS void
LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '15s' AS $$
    REINDEX INDEX directory.search_name_by_trigram
$$;

REVOKE ALL ON FUNCTION directory.rebuild_name_index() FROM PUBLIC;

COMMENT ON FUNCTION directory.rebuild_name_index() IS 'Removes the trigrams of deleted names from the index of names';
