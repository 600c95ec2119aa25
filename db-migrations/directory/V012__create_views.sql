-- Views for people and programs. They run with the rights of their owner, so a reader needs only USAGE on this schema
-- and SELECT on the views. The schema exists already if the directory is in the database of a node.
CREATE SCHEMA IF NOT EXISTS apidrive_view;

CREATE VIEW apidrive_view.files AS
WITH RECURSIVE folder AS (
    SELECT space, entry, '' COLLATE "C" AS path FROM directory.entry WHERE parent IS NULL AND key = '/'
     UNION ALL
    SELECT entry.space, entry.entry, folder.path || entry.key
      FROM folder JOIN directory.entry ON entry.space = folder.space AND entry.parent = folder.entry
     WHERE version IS NULL)
SELECT space.name AS space, folder.path || entry.key AS path, content.size,
       (SELECT count(*) FROM directory.version AS kept
         WHERE kept.space = entry.space AND kept.entry = entry.entry) AS versions,
       version.media_type, entry.modified_at
  FROM folder
  JOIN directory.space ON space.space = folder.space
  JOIN directory.entry ON entry.space = folder.space AND entry.parent = folder.entry
  JOIN directory.version ON version.space = entry.space AND version.entry = entry.entry
                       AND version.version = entry.version
  JOIN directory.content ON content.space = version.space AND content.content = version.content;

COMMENT ON VIEW apidrive_view.files IS 'One row per file, without those in the trash';
COMMENT ON COLUMN apidrive_view.files.space IS 'Name of the space that contains the file';
COMMENT ON COLUMN apidrive_view.files.path IS 'Path below the space';
COMMENT ON COLUMN apidrive_view.files.size IS 'Size of the current version in bytes';
COMMENT ON COLUMN apidrive_view.files.versions IS 'Number of versions, the current one included';
COMMENT ON COLUMN apidrive_view.files.media_type IS 'Media type that the client gave for the current version';
COMMENT ON COLUMN apidrive_view.files.modified_at IS 'When the current version was written';

CREATE VIEW apidrive_view.spaces AS
SELECT name, (SELECT count(*) FROM apidrive_view.files WHERE files.space = name) AS files,
       (SELECT COALESCE(sum(size), 0)::bigint FROM directory.content WHERE content.space = space.space) AS bytes,
       (SELECT count(*) FROM directory.trash WHERE trash.space = space.space AND ends_at > now()) AS in_trash
  FROM directory.space;

COMMENT ON VIEW apidrive_view.spaces IS 'One row per space';
COMMENT ON COLUMN apidrive_view.spaces.name IS 'First part of the path of each file in the space';
COMMENT ON COLUMN apidrive_view.spaces.files IS 'Number of files, without those in the trash';
COMMENT ON COLUMN apidrive_view.spaces.bytes IS
    'Bytes of all versions, those in the trash included; copies of a file count once';
COMMENT ON COLUMN apidrive_view.spaces.in_trash IS
    'Number of files and folders that were moved to the trash; the files in such a folder do not count';

CREATE VIEW apidrive_view.audit AS
SELECT number, at, actor, client, action, subject, outcome, server FROM directory.audit;

COMMENT ON VIEW apidrive_view.audit IS 'One row per sign-in, change of an account, or action of an administrator';
COMMENT ON COLUMN apidrive_view.audit.server IS 'URL of the server that did it; null for a change of the directory alone';
COMMENT ON COLUMN apidrive_view.audit.number IS 'Position in the order of the actions';
COMMENT ON COLUMN apidrive_view.audit.at IS 'When the action was done';
COMMENT ON COLUMN apidrive_view.audit.actor IS 'Name of the account or token';
COMMENT ON COLUMN apidrive_view.audit.client IS
    'Address of the client; for IPv6 its /64 network; null: the command line';
COMMENT ON COLUMN apidrive_view.audit.action IS 'What was done';
COMMENT ON COLUMN apidrive_view.audit.subject IS 'What it was done to';
COMMENT ON COLUMN apidrive_view.audit.outcome IS 'Result of the action';

-- The stores and the stripes that lack pieces.
CREATE VIEW apidrive_view.stores AS
SELECT store AS id, store.name::text, kind, space.name::text AS space, zone, is_draining, capacity, store.used, pieces,
       bytes, failing_since, error
  FROM directory.store LEFT JOIN directory.space USING (space),
       LATERAL (SELECT count(*) AS pieces, COALESCE(sum(size), 0) AS bytes
                  FROM directory.piece WHERE piece.store = store.store) AS sums;

COMMENT ON VIEW apidrive_view.stores IS 'One row per place for pieces: a server, desktop member, bucket or cloud account';
COMMENT ON COLUMN apidrive_view.stores.id IS 'Id of the store';
COMMENT ON COLUMN apidrive_view.stores.name IS 'Name that its owner chose; for a server, the URL';
COMMENT ON COLUMN apidrive_view.stores.kind IS 'Protocol or provider';
COMMENT ON COLUMN apidrive_view.stores.space IS 'Name of the space that may use the store; null: all spaces';
COMMENT ON COLUMN apidrive_view.stores.zone IS 'Stores with the same zone may fail together; empty: a zone of its own';
COMMENT ON COLUMN apidrive_view.stores.is_draining IS 'Whether the store is being removed';
COMMENT ON COLUMN apidrive_view.stores.capacity IS 'Capacity in bytes, as the store last reported it; null: unknown';
COMMENT ON COLUMN apidrive_view.stores.used IS 'Bytes in use, as the store last reported them; includes data of others';
COMMENT ON COLUMN apidrive_view.stores.pieces IS 'Number of pieces in the store';
COMMENT ON COLUMN apidrive_view.stores.bytes IS 'Bytes of these pieces';
COMMENT ON COLUMN apidrive_view.stores.failing_since IS 'Time of the first failed health check; null: the last passed';
COMMENT ON COLUMN apidrive_view.stores.error IS 'Why the last health check failed';

-- The two parts of the UNION each use an index, so the view reads no healthy piece. Like chunks, copies on servers are
-- complete when a small network has one on each server.
CREATE VIEW apidrive_view.incomplete_stripes AS
SELECT *
  FROM (SELECT space.name::text AS space, content, piece_set, stripe, data_pieces::integer AS needed,
               data_pieces + parity_pieces - count(*)::integer AS available,
               CASE WHEN location = 'servers' AND data_pieces = 1
                    THEN least(1 + parity_pieces, (SELECT greatest(1, count(*))::integer FROM directory.store
                                                    WHERE kind = 'server' AND NOT is_draining))
                    ELSE data_pieces + parity_pieces END AS wanted,
               lacking.space AS space_number
          FROM (SELECT space, piece_set, stripe FROM directory.piece WHERE is_damaged
                 UNION ALL
                SELECT piece.space, piece_set, stripe FROM directory.store JOIN directory.piece USING (store)
                 WHERE failing_since IS NOT NULL AND NOT is_damaged) AS lacking
          JOIN directory.piece_set USING (space, piece_set) JOIN directory.space USING (space)
         WHERE state = 'active'
         GROUP BY lacking.space, space.name, content, piece_set, stripe, location, data_pieces, parity_pieces) AS stripes
 WHERE available < wanted;

COMMENT ON VIEW apidrive_view.incomplete_stripes IS 'One row per stripe with a damaged piece, or one in a failing store';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.space IS 'Name of the space';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.content IS 'Content that the stripe belongs to';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.piece_set IS 'Id of the coding of the content, or of one of its parts';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.stripe IS 'Number of the stripe, from 0';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.needed IS 'Pieces that are needed to read the stripe';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.available IS 'Good pieces in stores that work';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.wanted IS 'Pieces that the stripe should have';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.space_number IS 'Number of the space; the fastest filter';
