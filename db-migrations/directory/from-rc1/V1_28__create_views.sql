-- Views for people and programs. They run with the rights of their owner, so a reader needs only USAGE on this schema
-- and SELECT on the views. The schema exists already if the directory is in the database of a node.
DO $$
BEGIN
    IF to_regnamespace('apidrive_view') IS NULL THEN  -- IF NOT EXISTS would put a warning into the node's log
        CREATE SCHEMA apidrive_view;
    END IF;
END
$$;

CREATE VIEW directory.entry_path AS
WITH RECURSIVE folder AS (
    SELECT space, entry, '' COLLATE "C" AS path FROM directory.entry WHERE parent IS NULL AND key = '/'
     UNION ALL
    SELECT entry.space, entry.entry, folder.path || entry.key
      FROM folder JOIN directory.entry ON entry.space = folder.space AND entry.parent = folder.entry
     WHERE version IS NULL)
SELECT space, entry, path, NULL::integer AS version, NULL::timestamptz AS stored_at FROM folder
 UNION ALL
SELECT entry.space, entry.entry, folder.path || entry.key, entry.version, entry.stored_at
  FROM folder JOIN directory.entry ON entry.space = folder.space AND entry.parent = folder.entry
 WHERE version IS NOT NULL;

COMMENT ON VIEW directory.entry_path IS 'One row per file and folder that is not in the trash; for other views';
COMMENT ON COLUMN directory.entry_path.space IS 'Number of the space';
COMMENT ON COLUMN directory.entry_path.entry IS 'Number of the entry';
COMMENT ON COLUMN directory.entry_path.path IS 'Path below the space';
COMMENT ON COLUMN directory.entry_path.version IS 'Number of the current version; null: a folder';
COMMENT ON COLUMN directory.entry_path.stored_at IS 'When the current version was written; null: a folder';

CREATE VIEW apidrive_view.files AS
SELECT space.name AS space, file.path, content.size,
       (SELECT count(*) FROM directory.version AS kept
         WHERE kept.space = file.space AND kept.entry = file.entry) AS versions,
       version.media_type, COALESCE(to_timestamp(version.mtime), file.stored_at) AS modified_at, file.stored_at
  FROM directory.entry_path AS file
  JOIN directory.space ON space.space = file.space
  JOIN directory.version ON (version.space, version.entry, version.version) = (file.space, file.entry, file.version)
  JOIN directory.content ON content.space = version.space AND content.content = version.content;

COMMENT ON VIEW apidrive_view.files IS 'One row per file, without those in the trash';
COMMENT ON COLUMN apidrive_view.files.space IS 'Name of the space that contains the file';
COMMENT ON COLUMN apidrive_view.files.path IS 'Path below the space';
COMMENT ON COLUMN apidrive_view.files.size IS 'Size of the current version in bytes';
COMMENT ON COLUMN apidrive_view.files.versions IS 'Number of versions, the current one included';
COMMENT ON COLUMN apidrive_view.files.media_type IS 'Media type that the client gave for the current version';
COMMENT ON COLUMN apidrive_view.files.modified_at IS 'The client''s time of modification; without one, stored_at';
COMMENT ON COLUMN apidrive_view.files.stored_at IS 'When the current version was written';

-- Does not count the view files, which builds the paths of all folders: the admin page reads this one often.
CREATE VIEW apidrive_view.spaces AS
SELECT name,
       (WITH RECURSIVE below AS (
            SELECT entry, version FROM directory.entry WHERE entry.space = space.space AND parent IS NULL AND key = '/'
             UNION ALL
            SELECT child.* FROM below, LATERAL (
                SELECT entry, version FROM directory.entry
                 WHERE entry.space = space.space AND parent = below.entry ORDER BY key OFFSET 0) AS child
             WHERE below.version IS NULL)
        SELECT count(version) FROM below) AS files,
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
COMMENT ON COLUMN apidrive_view.audit.server IS
    'URL of the server that did it; null for a change of the directory alone';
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

COMMENT ON VIEW apidrive_view.stores IS
    'One row per place for pieces: a server, desktop member, bucket or cloud account';
COMMENT ON COLUMN apidrive_view.stores.id IS 'Id of the store';
COMMENT ON COLUMN apidrive_view.stores.name IS 'Name that its owner chose; for a server, the URL';
COMMENT ON COLUMN apidrive_view.stores.kind IS 'Protocol or provider';
COMMENT ON COLUMN apidrive_view.stores.space IS 'Name of the space that may use the store; null: all spaces';
COMMENT ON COLUMN apidrive_view.stores.zone IS 'Stores with the same zone may fail together; empty: a zone of its own';
COMMENT ON COLUMN apidrive_view.stores.is_draining IS 'Whether the store is being removed';
COMMENT ON COLUMN apidrive_view.stores.capacity IS 'Capacity in bytes, as the store last reported it; null: unknown';
COMMENT ON COLUMN apidrive_view.stores.used IS
    'Bytes in use, as the store last reported them; includes data of others';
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

COMMENT ON VIEW apidrive_view.incomplete_stripes IS
    'One row per stripe with a damaged piece, or one in a failing store';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.space IS 'Name of the space';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.content IS 'Content that the stripe belongs to';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.piece_set IS
    'Id of the coding of the content, or of one of its parts';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.stripe IS 'Number of the stripe, from 0';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.needed IS 'Pieces that are needed to read the stripe';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.available IS 'Good pieces in stores that work';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.wanted IS 'Pieces that the stripe should have';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.space_number IS 'Number of the space; the fastest filter';

CREATE VIEW apidrive_view.accounts AS
SELECT account.name::text, display_name, is_group, is_administrator, is_disabled, quota,
       COALESCE(current.files, 0) AS files, COALESCE(current.bytes, 0) AS current_bytes,
       (SELECT COALESCE(sum(size), 0)::bigint FROM directory.content WHERE content.space = space.space) AS bytes
  FROM directory.account
  LEFT JOIN directory.space USING (account)
  LEFT JOIN (SELECT space AS name, count(*) AS files, sum(size)::bigint AS bytes
               FROM apidrive_view.files GROUP BY space) AS current ON current.name = space.name;

COMMENT ON VIEW apidrive_view.accounts IS 'One row per person and group, with what its space uses';
COMMENT ON COLUMN apidrive_view.accounts.name IS 'Name of the account, and of its space';
COMMENT ON COLUMN apidrive_view.accounts.display_name IS 'Name that pages show';
COMMENT ON COLUMN apidrive_view.accounts.is_group IS 'Whether this is a group';
COMMENT ON COLUMN apidrive_view.accounts.is_administrator IS 'Whether the person may use the admin page';
COMMENT ON COLUMN apidrive_view.accounts.is_disabled IS 'Whether the person is locked out';
COMMENT ON COLUMN apidrive_view.accounts.quota IS 'Bytes that the space may use; null: no limit';
COMMENT ON COLUMN apidrive_view.accounts.files IS 'Number of files, without those in the trash';
COMMENT ON COLUMN apidrive_view.accounts.current_bytes IS 'Bytes of the current versions of these files';
COMMENT ON COLUMN apidrive_view.accounts.bytes IS
    'Bytes of all versions, those in the trash included; copies of a file count once';

-- The subject of a link is the hash of its secret, which a reader of the views has no need for.
CREATE VIEW apidrive_view.shares AS
SELECT share.id, space.name::text AS space, path::text, split_part(subject, ' ', 1)::text AS kind,
       COALESCE(recipient.name, CASE WHEN subject LIKE 'address %' THEN split_part(subject, ' ', 2) END)::text
           AS recipient,
       may_read, may_add, may_change, may_delete, share.password IS NOT NULL AS has_password, downloads,
       max_downloads, creator.name::text AS creator, share.created_at, ends_at
  FROM directory.share
  JOIN directory.right USING (space, entry, subject)
  JOIN directory.entry_path USING (space, entry)
  JOIN directory.space USING (space)
  LEFT JOIN directory.account AS recipient ON subject = 'account ' || recipient.account
  LEFT JOIN directory.account AS creator ON creator.account = share.creator
 WHERE ends_at IS NULL OR ends_at > now();

COMMENT ON VIEW apidrive_view.shares IS 'One row per link and share that has not ended, without those of the trash';
COMMENT ON COLUMN apidrive_view.shares.id IS 'Id by which clients delete the share';
COMMENT ON COLUMN apidrive_view.shares.space IS 'Name of the space';
COMMENT ON COLUMN apidrive_view.shares.path IS 'Path of the shared file or folder; empty: the whole space';
COMMENT ON COLUMN apidrive_view.shares.kind IS 'link, account, address, everybody or bucket';
COMMENT ON COLUMN apidrive_view.shares.recipient IS 'Name of the person or group, or the address; otherwise null';
COMMENT ON COLUMN apidrive_view.shares.may_read IS 'Whether the recipient may read';
COMMENT ON COLUMN apidrive_view.shares.may_add IS 'Whether the recipient may add files';
COMMENT ON COLUMN apidrive_view.shares.may_change IS 'Whether the recipient may change files';
COMMENT ON COLUMN apidrive_view.shares.may_delete IS 'Whether the recipient may delete files';
COMMENT ON COLUMN apidrive_view.shares.has_password IS 'Whether the link asks for a password';
COMMENT ON COLUMN apidrive_view.shares.downloads IS 'Downloads through the link so far';
COMMENT ON COLUMN apidrive_view.shares.max_downloads IS 'The link ends after this number of downloads; null: no limit';
COMMENT ON COLUMN apidrive_view.shares.creator IS
    'Name of the account that created it; null: an administrator''s token';
COMMENT ON COLUMN apidrive_view.shares.created_at IS 'When it was created';
COMMENT ON COLUMN apidrive_view.shares.ends_at IS 'When it ends; null: never';

-- The copies of chunks are rows of the nodes, which no statement here can read. So a job asks each node.
CREATE TABLE directory.copy_report (
    node         uuid        NOT NULL PRIMARY KEY,
    url          text        NOT NULL,
    at           timestamptz NOT NULL,
    is_reachable boolean     NOT NULL,
    is_alone     boolean     NOT NULL,
    is_complete  boolean     NOT NULL
);

COMMENT ON TABLE directory.copy_report IS 'One row per node that has reported which of its pins lack copies';
COMMENT ON COLUMN directory.copy_report.node IS 'Id of the node';
COMMENT ON COLUMN directory.copy_report.url IS 'URL of the server';
COMMENT ON COLUMN directory.copy_report.at IS 'When it first gave its present answer';
COMMENT ON COLUMN directory.copy_report.is_reachable IS 'Whether it answered the last question';
COMMENT ON COLUMN directory.copy_report.is_complete IS 'False if it had more pins to report than fit into one answer';
COMMENT ON COLUMN directory.copy_report.is_alone IS
    'Whether it is the only node; then it has the only copy of every pin, and reports only damage';

CREATE TABLE directory.weak_pin (
    node       uuid     NOT NULL REFERENCES directory.copy_report ON DELETE CASCADE,
    pin        uuid     NOT NULL,
    known      smallint NOT NULL,
    wanted     smallint NOT NULL,
    is_damaged boolean  NOT NULL,
    is_sole    boolean  NOT NULL,
    PRIMARY KEY (node, pin)
);

COMMENT ON TABLE directory.weak_pin IS
    'One row per node and pin with a chunk that is damaged, lacks copies, or has only one';
COMMENT ON COLUMN directory.weak_pin.node IS 'Id of the node that reported it';
COMMENT ON COLUMN directory.weak_pin.pin IS 'Pin of a content, a part or an object';
COMMENT ON COLUMN directory.weak_pin.known IS 'Good copies on reachable nodes, of the chunk that has the fewest';
COMMENT ON COLUMN directory.weak_pin.wanted IS 'Copies that the chunks should have';
COMMENT ON COLUMN directory.weak_pin.is_damaged IS 'Whether a copy on this node is damaged';
COMMENT ON COLUMN directory.weak_pin.is_sole IS 'Whether this node has the only good copy of a chunk';

CREATE VIEW directory.version_pin AS
SELECT space.name::text AS space, file.path::text, version.version, version.version = file.version AS is_current,
       stored.pin, moved.space AS space_number, moved.piece_set, moved.data_pieces
  FROM directory.entry_path AS file
  JOIN directory.space ON space.space = file.space
  JOIN directory.version ON (version.space, version.entry) = (file.space, file.entry)
  JOIN (SELECT space, content, content AS pin FROM directory.content WHERE inline IS NULL
         UNION ALL SELECT space, content, pin FROM directory.part) AS stored
    ON (stored.space, stored.content) = (version.space, version.content)
  LEFT JOIN directory.piece_set AS moved
    ON (moved.space, moved.pin) = (stored.space, stored.pin) AND state = 'active' AND release_at IS NULL;

COMMENT ON VIEW directory.version_pin IS 'One row per version of a file and pin of its bytes; for other views';
COMMENT ON COLUMN directory.version_pin.space IS 'Name of the space that contains the file';
COMMENT ON COLUMN directory.version_pin.path IS 'Path below the space';
COMMENT ON COLUMN directory.version_pin.version IS 'Number of the version';
COMMENT ON COLUMN directory.version_pin.is_current IS 'Whether this is the current version';
COMMENT ON COLUMN directory.version_pin.pin IS 'Pin of the content or of a part';
COMMENT ON COLUMN directory.version_pin.space_number IS
    'Number of the space if only pieces have the bytes; otherwise null';
COMMENT ON COLUMN directory.version_pin.piece_set IS 'These pieces; null: chunks have the bytes';
COMMENT ON COLUMN directory.version_pin.data_pieces IS
    'Pieces that are needed to read a stripe; null: chunks have the bytes';

CREATE VIEW apidrive_view.damaged_files AS
SELECT space, path, version, is_current,
       CASE WHEN bool_or(known < needed) THEN 'unreadable' WHEN bool_or(is_damaged) THEN 'damaged copy'
            ELSE 'missing copies' END AS state,
       min(known)::integer AS known, max(wanted)::integer AS wanted
  FROM (SELECT space, path, version, is_current, CASE WHEN is_reachable THEN known ELSE 0 END AS known, wanted,
               1 AS needed, is_damaged
          FROM directory.version_pin JOIN directory.weak_pin USING (pin) JOIN directory.copy_report USING (node)
         WHERE piece_set IS NULL AND CASE WHEN is_reachable THEN is_damaged OR known < wanted ELSE is_sole END
         UNION ALL
        SELECT file.space, path, version, is_current, available, wanted, needed,
               EXISTS (SELECT FROM directory.piece
                        WHERE (piece.space, piece.piece_set, piece.stripe)
                            = (file.space_number, file.piece_set, stripes.stripe) AND is_damaged)
          FROM directory.version_pin AS file
          JOIN apidrive_view.incomplete_stripes AS stripes USING (space_number, piece_set)) AS problems
 GROUP BY space, path, version, is_current;

COMMENT ON VIEW apidrive_view.damaged_files IS
    'One row per version of a file that is damaged or short of copies or pieces';
COMMENT ON COLUMN apidrive_view.damaged_files.space IS 'Name of the space that contains the file';
COMMENT ON COLUMN apidrive_view.damaged_files.path IS 'Path below the space';
COMMENT ON COLUMN apidrive_view.damaged_files.version IS 'Number of the version';
COMMENT ON COLUMN apidrive_view.damaged_files.is_current IS 'Whether this is the current version';
COMMENT ON COLUMN apidrive_view.damaged_files.state IS
    'unreadable, damaged copy (the file can be read from another) or missing copies';
COMMENT ON COLUMN apidrive_view.damaged_files.known IS
    'Good copies of the weakest chunk, or good pieces of the weakest stripe';
COMMENT ON COLUMN apidrive_view.damaged_files.wanted IS 'Copies or pieces that it should have';

CREATE VIEW apidrive_view.files_at_risk AS
SELECT node AS server, url, space, path, version, is_current
  FROM directory.version_pin JOIN directory.weak_pin USING (pin) JOIN directory.copy_report USING (node)
 WHERE piece_set IS NULL AND is_sole
 UNION
SELECT node, url, space, path, version, is_current
  FROM directory.version_pin CROSS JOIN directory.copy_report
 WHERE piece_set IS NULL AND is_alone
 UNION
SELECT store, name::text, file.space, path, version, is_current
  FROM directory.version_pin AS file
  JOIN (SELECT piece.space AS space_number, piece_set, store, store.name,
               count(*) OVER (PARTITION BY piece.space, piece_set, stripe)
               - count(*) OVER (PARTITION BY piece.space, piece_set, stripe, store) AS elsewhere
          FROM directory.piece JOIN directory.store USING (store)
         WHERE NOT is_damaged AND failing_since IS NULL) AS good USING (space_number, piece_set)
 WHERE elsewhere < data_pieces;

COMMENT ON VIEW apidrive_view.files_at_risk IS
    'One row per server or store, and version of a file that would be lost with it';
COMMENT ON COLUMN apidrive_view.files_at_risk.server IS 'Id of the server or store';
COMMENT ON COLUMN apidrive_view.files_at_risk.url IS 'URL of the server, or name of the store';
COMMENT ON COLUMN apidrive_view.files_at_risk.space IS 'Name of the space that contains the file';
COMMENT ON COLUMN apidrive_view.files_at_risk.path IS 'Path below the space';
COMMENT ON COLUMN apidrive_view.files_at_risk.version IS 'Number of the version';
COMMENT ON COLUMN apidrive_view.files_at_risk.is_current IS 'Whether this is the current version';

CREATE VIEW apidrive_view.copy_reports AS
SELECT node AS server, url, at, is_reachable, is_complete FROM directory.copy_report;

COMMENT ON VIEW apidrive_view.copy_reports IS 'One row per server: its part in damaged_files and files_at_risk';
COMMENT ON COLUMN apidrive_view.copy_reports.server IS 'Id of the server';
COMMENT ON COLUMN apidrive_view.copy_reports.url IS 'URL of the server';
COMMENT ON COLUMN apidrive_view.copy_reports.at IS 'When it first gave its present answer';
COMMENT ON COLUMN apidrive_view.copy_reports.is_reachable IS 'Whether it answered the last question';
COMMENT ON COLUMN apidrive_view.copy_reports.is_complete IS
    'False if it had more pins to report than fit into one answer';
