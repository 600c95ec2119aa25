-- An import from Nextcloud records how it has shared files, so that a later run can change and end exactly that.

CREATE TABLE directory.imported_item (
    instance text COLLATE "C" NOT NULL,
    key      text COLLATE "C" NOT NULL,
    version  text             NOT NULL,
    owner    uuid             NOT NULL REFERENCES directory.account ON DELETE CASCADE,
    account  uuid             REFERENCES directory.account ON DELETE CASCADE,
    entry    bigint,
    share    uuid,
    tag      text COLLATE "C",
    state    text,
    PRIMARY KEY (instance, key)
);

-- Find the rows to delete with an account.
CREATE INDEX imported_item_by_owner ON directory.imported_item (owner);
CREATE INDEX imported_item_by_account ON directory.imported_item (account);

COMMENT ON TABLE directory.imported_item IS
    'One row per team folder, member, quota, share, mount, favourite and tag that an import has brought';
COMMENT ON COLUMN directory.imported_item.instance IS 'The instanceid of the Nextcloud';
COMMENT ON COLUMN directory.imported_item.key IS 'The kind of the item, a space, and what identifies it in Nextcloud';
COMMENT ON COLUMN directory.imported_item.version IS 'Text that changes when the item changes in Nextcloud';
COMMENT ON COLUMN directory.imported_item.owner IS 'Person or group in whose space the item or its target is';
COMMENT ON COLUMN directory.imported_item.account IS 'The member or recipient, or who has the mount or favourite';
COMMENT ON COLUMN directory.imported_item.entry IS 'Target of a mount, favourite or tag';
COMMENT ON COLUMN directory.imported_item.share IS 'Id of a share';
COMMENT ON COLUMN directory.imported_item.tag IS 'Name of a tag';
COMMENT ON COLUMN directory.imported_item.state IS 'The item as the import left it; tells whether it has changed since';

-- Nextcloud shows each share at its own place, and a desktop app would delete the files of one that is missing.

ALTER TABLE directory.mount ADD COLUMN is_separate boolean NOT NULL DEFAULT false;

COMMENT ON COLUMN directory.mount.is_separate IS
    'Whether a share is shown even if it is inside another share or a group of the person; set by an import';

-- A share is left out if it cannot be read, or is in the trash. Unless its mount is separate, it is also left out if it
-- is in a group of the person, or inside another share that is not declined.
CREATE OR REPLACE FUNCTION directory.mount_targets(of_account uuid, own_subjects text[], most_shares integer)
RETURNS TABLE (kind text, space integer, entry bigint) LANGUAGE sql STABLE AS $$
    WITH own AS (
        SELECT CASE WHEN account = of_account THEN 'own' WHEN 'editor ' || account = ANY (own_subjects) THEN 'group'
                    ELSE 'viewed_group' END AS kind, space, top.entry
          FROM (SELECT * FROM unnest(own_subjects) AS subject WHERE starts_with(subject, 'account ') OFFSET 0) AS held,
               LATERAL (SELECT space, account FROM directory.space
                         WHERE account = substr(subject, length('account ') + 1)::uuid OFFSET 0) AS owned,
               LATERAL (SELECT entry FROM directory.entry
                         WHERE space = owned.space AND parent IS NULL AND key = '/' OFFSET 0) AS top),
    separate AS (
        SELECT target_space, target FROM directory.mount
         WHERE space = (SELECT space FROM own WHERE kind = 'own') AND is_separate),
    received AS (
        SELECT space, entry, min(created_at) AS since FROM directory.share
         WHERE subject = ANY (own_subjects) AND (space <> ALL (ARRAY(SELECT space FROM own))
                OR (space, entry) IN (SELECT * FROM separate) AND (space, entry) NOT IN (SELECT space, entry FROM own)
                   AND space <> (SELECT space FROM own WHERE kind = 'own'))
           AND (SELECT may_read AND (ends_at IS NULL OR ends_at > now()) FROM directory.right
                 WHERE (space, entry, subject) = (share.space, share.entry, share.subject))
         GROUP BY space, entry),
    accepted AS (
        SELECT space, entry FROM received
         WHERE (space, entry) NOT IN (SELECT target_space, target FROM directory.mount
                                       WHERE space = (SELECT space FROM own WHERE kind = 'own') AND is_declined))
    SELECT * FROM own
     UNION ALL
    SELECT 'share', space, entry
      FROM (SELECT * FROM received ORDER BY since, entry LIMIT most_shares) AS share
     WHERE (WITH RECURSIVE up (entry, parent, key) AS (
                SELECT entry, parent, key FROM directory.entry WHERE space = share.space AND entry = share.entry
                 UNION ALL
                SELECT above.* FROM up, LATERAL (SELECT entry, parent, key FROM directory.entry
                                                  WHERE space = share.space AND entry = up.parent OFFSET 0) AS above)
            SELECT bool_or(parent IS NULL AND key = '/')
                   AND (NOT bool_or(entry <> share.entry AND (share.space, entry) IN (SELECT * FROM accepted))
                        OR (share.space, share.entry) IN (SELECT * FROM separate))
              FROM up)
$$;
