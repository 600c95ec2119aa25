-- A webhook has no queue of its own: it is a position in the log of changes of its space.
CREATE TABLE directory.webhook (
    id           uuid        NOT NULL PRIMARY KEY,
    space        integer     NOT NULL REFERENCES directory.space ON DELETE CASCADE,
    path         text        NOT NULL,
    url          text        NOT NULL,
    secret       text        NOT NULL,
    filters      jsonb       NOT NULL,
    created_at   timestamptz NOT NULL,
    is_paused    boolean     NOT NULL DEFAULT false,
    is_suspended boolean     NOT NULL DEFAULT false,
    epoch        bigint      NOT NULL,
    position     bigint      NOT NULL,
    event        integer     NOT NULL DEFAULT 0,
    delivered_at timestamptz,
    missed_at    timestamptz,
    failures     integer     NOT NULL DEFAULT 0,
    retry_at     timestamptz,
    failed_at    timestamptz,
    error        text
) WITH (fillfactor = 50);

CREATE INDEX webhook_by_space ON directory.webhook (space);

COMMENT ON TABLE directory.webhook IS 'One row per webhook: a URL that gets the events of a folder';
COMMENT ON COLUMN directory.webhook.id IS 'Random id';
COMMENT ON COLUMN directory.webhook.space IS 'Space that contains the folder';
COMMENT ON COLUMN directory.webhook.path IS 'Path of the folder, which need no longer exist; empty: the top folder';
COMMENT ON COLUMN directory.webhook.url IS 'URL of the receiver';
COMMENT ON COLUMN directory.webhook.secret IS
    'Secret that signs the messages, encrypted with the master key (JWE, RFC 7516)';
COMMENT ON COLUMN directory.webhook.filters IS
    'Object whose list Filters has the kinds and names of the files to send';
COMMENT ON COLUMN directory.webhook.created_at IS 'When the webhook was created';
COMMENT ON COLUMN directory.webhook.is_paused IS 'Whether a person has paused the deliveries';
COMMENT ON COLUMN directory.webhook.is_suspended IS 'Whether it sends nothing until a person has reviewed it';
COMMENT ON COLUMN directory.webhook.epoch IS 'Epoch of the directory that the receiver was last told of';
COMMENT ON COLUMN directory.webhook.position IS 'Position of the row of the log that has the next event';
COMMENT ON COLUMN directory.webhook.event IS 'Number of the next event among those of that row, from 0';
COMMENT ON COLUMN directory.webhook.delivered_at IS 'When the receiver last accepted a message; null: never';
COMMENT ON COLUMN directory.webhook.missed_at IS 'When the receiver was last told of missing events; null: never';
COMMENT ON COLUMN directory.webhook.failures IS 'Failed attempts since the last delivery';
COMMENT ON COLUMN directory.webhook.retry_at IS 'When the next attempt is due; null: at once';
COMMENT ON COLUMN directory.webhook.failed_at IS 'When an attempt last failed; null: never';
COMMENT ON COLUMN directory.webhook.error IS 'Why that attempt failed';

-- Every change calls this. As a subquery, or with the default cost, it makes PostgreSQL plan each INSERT anew.
CREATE FUNCTION directory.is_watched(in_space integer, new_path text, old_path text) RETURNS boolean
LANGUAGE plpgsql STABLE COST 1 AS $$
BEGIN
    RETURN EXISTS (SELECT FROM directory.webhook
                    WHERE space = in_space AND (starts_with(new_path, path) OR starts_with(path, new_path)
                                                OR starts_with(old_path, path) OR starts_with(path, old_path)));
END
$$;

COMMENT ON FUNCTION directory.is_watched(integer, text, text) IS
    'Returns whether one of two paths of a space is in the folder of a webhook, or above it';

-- The list has at most max_files files in as many folders, and 200 bytes of paths for each of them.
-- A restore that merges two folders moves only some children: those whose moved_at is the time of the transaction.
CREATE FUNCTION directory.list_objects(in_space integer, top bigint, bucket bigint, action text, max_files integer)
RETURNS text LANGUAGE plpgsql STABLE COST 1 AS $$
DECLARE
    has_ids boolean := EXISTS (SELECT FROM directory.entry
                                WHERE space = in_space AND entry = bucket AND versioning IS NOT NULL);
BEGIN
    RETURN (
        WITH RECURSIVE walk (entry, name, version, is_whole) AS (
            SELECT entry, '' COLLATE "C", version, action <> 'restore' OR moved_at = now()
              FROM directory.entry WHERE space = in_space AND entry = top
             UNION ALL
            SELECT child.entry, name || key, child.version, true
              FROM walk, LATERAL (SELECT * FROM directory.entry
                                   WHERE space = in_space AND parent = walk.entry AND walk.version IS NULL
                                   ORDER BY key OFFSET 0) AS child
             WHERE is_whole OR moved_at = now()),
        walked AS MATERIALIZED (SELECT * FROM walk LIMIT 2 * max_files + 1),
        listed AS (
            SELECT name, CASE WHEN action IN ('trash', 'delete') THEN json_build_array(name) ELSE (
                   SELECT json_build_array(name, CASE WHEN has_ids THEN COALESCE(s3_id::text, 'null') END, size,
                                           COALESCE(multipart_tag, encode(md5, 'hex')))
                     FROM directory.version JOIN directory.content USING (space, content)
                    WHERE space = in_space AND entry = file.entry AND version = file.version) END AS item
              FROM walked AS file WHERE file.version IS NOT NULL)
        SELECT CASE WHEN count(*) > 2 * max_files OR count(version) > max_files
                         OR sum(octet_length(name)) > 200 * max_files THEN '[[null]]'
                    ELSE (SELECT json_agg(item ORDER BY name)::text FROM listed) END
          FROM walked);
END
$$;

COMMENT ON FUNCTION directory.list_objects(integer, bigint, bigint, text, integer) IS
    'Returns change.objects for a file or folder that this transaction has just changed; null if it has no files';
