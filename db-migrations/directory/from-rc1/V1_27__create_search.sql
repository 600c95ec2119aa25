-- The two indexes of the search: names, and the text of files. Jobs derive them from the other tables, so no writer
-- waits for them, they have no foreign keys, and dumps leave them out.

-- The names in an encrypted space, and those in sos and dtfc, have no words.
CREATE VIEW directory.searchable_space AS
SELECT space, name, account, space.search_in_contents AND policy.search_in_contents AS has_text,
       CASE WHEN account IS NULL THEN row_limit / 10 ELSE row_limit END AS text_limit
  FROM directory.space, (SELECT search_in_contents FROM directory.policy LIMIT 1) AS policy
 WHERE key_id IS NULL AND name NOT IN ('sos', 'dtfc');

COMMENT ON VIEW directory.searchable_space IS 'One row per space in which a search finds names';
COMMENT ON COLUMN directory.searchable_space.space IS 'Number of the space';
COMMENT ON COLUMN directory.searchable_space.name IS 'Name of the space';
COMMENT ON COLUMN directory.searchable_space.account IS 'Account or group that owns the space; null: a public space';
COMMENT ON COLUMN directory.searchable_space.has_text IS
    'Whether both the drive and the space allow search in contents';
COMMENT ON COLUMN directory.searchable_space.text_limit IS 'Limit for text_space.bytes';

-- It has all that a search filters by, so that a scan needs no join.
CREATE TABLE directory.search_name (
    entry       bigint           NOT NULL,
    parent      bigint           NOT NULL,
    modified    bigint           NOT NULL,
    space       integer          NOT NULL,
    name        text COLLATE "C" NOT NULL,
    words       text COLLATE "C" NOT NULL,
    type        text COLLATE "C",
    modified_by uuid,
    size        bigint,
    PRIMARY KEY (space, entry)
) WITH (autovacuum_vacuum_scale_factor = 0.05, autovacuum_analyze_scale_factor = 0.02);

COMMENT ON TABLE directory.search_name IS 'One row per file and folder of a searchable space, also in the trash';
COMMENT ON COLUMN directory.search_name.entry IS 'Number of the entry';
COMMENT ON COLUMN directory.search_name.parent IS 'Folder that contains the entry';
COMMENT ON COLUMN directory.search_name.modified IS 'The date that listings show, in seconds since 1970';
COMMENT ON COLUMN directory.search_name.space IS 'Space that contains the entry';
COMMENT ON COLUMN directory.search_name.name IS 'The name in lower case, without accents, in one Unicode form';
COMMENT ON COLUMN directory.search_name.words IS 'The words of that name, each between blanks; for ranking';
COMMENT ON COLUMN directory.search_name.type IS 'folder, document, picture and so on; null: none of these';
COMMENT ON COLUMN directory.search_name.modified_by IS
    'Account that wrote the current version; null: none, or a folder';
COMMENT ON COLUMN directory.search_name.size IS 'Bytes of the current version; null: a folder';

-- Queries are the same with and without this index. The extension is trusted, so the owner of a database may create it.
CREATE FUNCTION directory.create_trigram_index() RETURNS text LANGUAGE plpgsql AS $$
BEGIN
    CREATE EXTENSION IF NOT EXISTS pg_trgm SCHEMA public;
    EXECUTE format('CREATE INDEX IF NOT EXISTS search_name_by_trigram ON directory.search_name
                    USING gin (name %s.gin_trgm_ops) WITH (gin_pending_list_limit = 1024)',
                   (SELECT extnamespace::regnamespace FROM pg_extension WHERE extname = 'pg_trgm'));
    RETURN 'the index exists';
EXCEPTION WHEN OTHERS THEN  -- each hosted service refuses extensions with another error
    RETURN 'searches scan all names, because pg_trgm is not available: ' || SQLERRM;
END
$$;

COMMENT ON FUNCTION directory.create_trigram_index() IS
    'Indexes search_name with pg_trgm if that is possible, and returns the outcome as a sentence';

DO $$ BEGIN PERFORM directory.create_trigram_index(); END $$;

-- If all three text tables are empty, as after a restore, the index is built again.
CREATE TABLE directory.text_space (
    space        integer NOT NULL PRIMARY KEY,
    queued_up_to bigint  DEFAULT 0,
    bytes        bigint  NOT NULL DEFAULT 0
) WITH (fillfactor = 50);

COMMENT ON TABLE directory.text_space IS 'One row per space that has a text index, or the rest of one';
COMMENT ON COLUMN directory.text_space.space IS 'Number of the space, which may have been deleted';
COMMENT ON COLUMN directory.text_space.queued_up_to IS
    'The files from before the index have been queued up to this entry; null: all of them';
COMMENT ON COLUMN directory.text_space.bytes IS 'Sum of text_file.bytes';

CREATE TABLE directory.text_queue (
    space    integer     NOT NULL,
    attempts integer     NOT NULL DEFAULT 0,
    entry    bigint      NOT NULL,
    due_at   timestamptz NOT NULL,
    PRIMARY KEY (entry, space)
) WITH (autovacuum_vacuum_scale_factor = 0.02);

-- The condition is always true. It keeps lookups by entry off this index, as at place_by_end.
CREATE INDEX text_queue_by_time ON directory.text_queue (space, due_at) WHERE attempts >= 0;

COMMENT ON TABLE directory.text_queue IS 'One row per entry whose row of text_file may be missing or out of date';
COMMENT ON COLUMN directory.text_queue.space IS 'Space that contains the entry, or has contained it';
COMMENT ON COLUMN directory.text_queue.attempts IS
    'How often the file was postponed, for example while its store was down';
COMMENT ON COLUMN directory.text_queue.entry IS 'Number of the entry, which may have been deleted';
COMMENT ON COLUMN directory.text_queue.due_at IS 'Time of the change or of the next attempt; 1970 for an older file';

-- Texts and words go to TOAST where they can, so that a search for a common word reads few pages.
CREATE TABLE directory.text_file (
    entry  bigint  NOT NULL,
    space  integer NOT NULL,
    bytes  integer NOT NULL,
    tag    text    NOT NULL,
    format text    NOT NULL,
    words  tsvector,
    text   text    CHECK ((text IS NULL) = (words IS NULL)),
    PRIMARY KEY (space, entry)
) WITH (toast_tuple_target = 256, autovacuum_vacuum_scale_factor = 0.05);

-- Statistics would copy private text into pg_statistic, where it outlasts the index.
ALTER TABLE directory.text_file ALTER words SET STATISTICS 0, ALTER text SET STATISTICS 0;

CREATE INDEX text_file_by_word ON directory.text_file USING gin (words);

COMMENT ON TABLE directory.text_file IS 'One row per document that was parsed. It holds private text, not encrypted';
COMMENT ON COLUMN directory.text_file.entry IS 'Number of the file''s entry';
COMMENT ON COLUMN directory.text_file.space IS 'Space that contains the file';
COMMENT ON COLUMN directory.text_file.bytes IS 'Estimated size of the row and its index entries';
COMMENT ON COLUMN directory.text_file.tag IS 'ETag of the version that was parsed';
COMMENT ON COLUMN directory.text_file.format IS
    'PDF, HTML, OFFICE or PLAIN: how it was parsed, which its name decides';
COMMENT ON COLUMN directory.text_file.words IS 'The words of the text, normalized like search_name.name';
COMMENT ON COLUMN directory.text_file.text IS 'The text, for passages; null: the file is damaged or has no text';

CREATE FUNCTION directory.rebuild_word_index() RETURNS void
LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '15s' AS $$
    REINDEX INDEX directory.text_file_by_word
$$;

REVOKE ALL ON FUNCTION directory.rebuild_word_index() FROM PUBLIC;

COMMENT ON FUNCTION directory.rebuild_word_index() IS 'Removes the words of deleted documents from the index of words';
