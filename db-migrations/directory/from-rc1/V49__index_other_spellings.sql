-- "Mueller" finds "Müller", and "Rechnung" finds "Stromrechnung". Jobs bring the existing rows up to date.

ALTER TABLE directory.search_name ADD other_name text COLLATE "C";

COMMENT ON COLUMN directory.search_name.other_name IS
    'The name in its second spelling: mueller for Müller, and muller for Mueller; null: it has none';

CREATE OR REPLACE FUNCTION directory.create_trigram_index() RETURNS text LANGUAGE plpgsql AS $$
DECLARE
    extension_schema regnamespace;
BEGIN
    CREATE EXTENSION IF NOT EXISTS pg_trgm SCHEMA public;
    SELECT extnamespace INTO extension_schema FROM pg_extension WHERE extname = 'pg_trgm';
    EXECUTE format('CREATE INDEX IF NOT EXISTS search_name_by_trigram ON directory.search_name
                    USING gin (name %s.gin_trgm_ops) WITH (gin_pending_list_limit = 1024)', extension_schema);
    EXECUTE format('CREATE INDEX IF NOT EXISTS search_name_by_other_trigram ON directory.search_name
                    USING gin (other_name %s.gin_trgm_ops) WITH (gin_pending_list_limit = 256)
                    WHERE other_name IS NOT NULL', extension_schema);
    RETURN 'the index exists';
EXCEPTION WHEN OTHERS THEN  -- each hosted service refuses extensions with another error
    RETURN 'searches scan all names, because pg_trgm is not available: ' || SQLERRM;
END
$$;

DO $$ BEGIN PERFORM directory.create_trigram_index(); END $$;

CREATE OR REPLACE FUNCTION directory.rebuild_name_index() RETURNS void
LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '15s' AS $$
    REINDEX INDEX directory.search_name_by_trigram;
    REINDEX INDEX directory.search_name_by_other_trigram
$$;

-- Only the few names that can have a second spelling are folded again.
INSERT INTO directory.changed_entry (space, entry)
SELECT space, entry FROM directory.entry JOIN directory.searchable_space USING (space)
 WHERE key ~ '[äöüÄÖÜ\u0308]|[aouAOU][eEéèê][[:alpha:]]{2}|[æœÆŒ]';

-- The first default is that of the existing rows, which are not rewritten.
ALTER TABLE directory.text_file ADD is_outdated boolean NOT NULL DEFAULT true;
ALTER TABLE directory.text_file ALTER is_outdated SET DEFAULT false;

COMMENT ON COLUMN directory.text_file.is_outdated IS
    'Whether an earlier release made the words, so that the job "text-index" will make them again';

UPDATE directory.text_space SET queued_up_to = 0;
INSERT INTO directory.changed_space SELECT space FROM directory.text_space;
