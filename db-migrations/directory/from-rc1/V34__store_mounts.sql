-- Groups and shares get a name and a place of their own in each person's tree.

CREATE TABLE directory.mount (
    id           bigint           NOT NULL GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    space        integer          NOT NULL REFERENCES directory.space ON DELETE CASCADE,
    target       bigint           NOT NULL,
    target_space integer          NOT NULL,
    parent       bigint,
    name         text COLLATE "C" NOT NULL CHECK (octet_length(name) BETWEEN 1 AND 1024 AND strpos(name, '/') = 0),
    is_declined  boolean          NOT NULL DEFAULT false,
    ended_at     timestamptz,
    path         text,
    UNIQUE (space, target, target_space)
);

-- Finds the mount that has a name.
CREATE UNIQUE INDEX mount_by_name ON directory.mount (space, name, COALESCE(parent, 0)) WHERE NOT is_declined;

COMMENT ON TABLE directory.mount IS
    'One row per group or share in the tree of a person, and per restricted folder of a group';
COMMENT ON COLUMN directory.mount.id IS 'Id in the API';
COMMENT ON COLUMN directory.mount.space IS 'Space of the person, or of the group around the restricted folder';
COMMENT ON COLUMN directory.mount.target IS 'Entry that is shown: the top folder of a group, or what was shared';
COMMENT ON COLUMN directory.mount.target_space IS
    'Space of the target, because a copy in another space can have its number; follows when a share moves';
COMMENT ON COLUMN directory.mount.parent IS 'Folder of the space in which it is shown; null: the top folder';
COMMENT ON COLUMN directory.mount.name IS 'Name in that folder, which no file or folder can take';
COMMENT ON COLUMN directory.mount.is_declined IS 'Whether the person has removed it from their tree';
COMMENT ON COLUMN directory.mount.ended_at IS
    'When the tree was first read without access to the target; the row is deleted 30 days later';
COMMENT ON COLUMN directory.mount.path IS 'Path at which a restricted folder was last seen; null for other mounts';

-- A share is left out if it cannot be read, is in the trash, or is inside another one that is not declined.
CREATE FUNCTION directory.mount_targets(of_account uuid, own_subjects text[], most_shares integer)
RETURNS TABLE (kind text, space integer, entry bigint) LANGUAGE sql STABLE AS $$
    WITH own AS (
        SELECT CASE WHEN account = of_account THEN 'own' WHEN 'editor ' || account = ANY (own_subjects) THEN 'group'
                    ELSE 'viewed_group' END AS kind, space, top.entry
          FROM (SELECT * FROM unnest(own_subjects) AS subject WHERE starts_with(subject, 'account ') OFFSET 0) AS held,
               LATERAL (SELECT space, account FROM directory.space
                         WHERE account = substr(subject, length('account ') + 1)::uuid OFFSET 0) AS owned,
               LATERAL (SELECT entry FROM directory.entry
                         WHERE space = owned.space AND parent IS NULL AND key = '/' OFFSET 0) AS top),
    received AS (
        SELECT space, entry, min(created_at) AS since FROM directory.share
         WHERE subject = ANY (own_subjects) AND space <> ALL (ARRAY(SELECT space FROM own))
           AND (SELECT may_read AND (ends_at IS NULL OR ends_at > now()) FROM directory.right
                 WHERE (space, entry, subject) = (share.space, share.entry, share.subject))
         GROUP BY space, entry),
    accepted AS (
        SELECT space, entry FROM received
         WHERE entry NOT IN (SELECT target FROM directory.mount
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
                   AND NOT bool_or(entry <> share.entry AND (share.space, entry) IN (SELECT * FROM accepted))
              FROM up)
$$;

COMMENT ON FUNCTION directory.mount_targets(uuid, text[], integer) IS
    'Returns the top folder of an account, that of each of its groups, and the oldest shares that it has received';

DROP FUNCTION directory.find_mounts(uuid, uuid, uuid, integer);

-- Each idle app asks twice a minute, so this is one statement, and a function like find_paths. `holder` is null for a
-- target that has no mount yet, and `kind` for a mount without access. `folder` is null if the mount has lost its
-- place: its parent was deleted, or a rewind has brought back an entry of its name. A restricted folder that the
-- person finds inside its group is not the target of their own mount too.
CREATE FUNCTION directory.find_mounts(of_account uuid, sent_credential uuid, sent_session uuid, most_shares integer)
RETURNS TABLE (entry bigint, holder text, holder_kind text, folder text, name text, is_declined boolean,
               ended_at timestamptz, last_path text, kind text, space_name text, owner_name text, key text,
               created_at timestamptz, is_encrypted boolean, total_bytes bigint, total_files bigint, total_tag bigint,
               is_behind boolean)
LANGUAGE plpgsql STABLE ROWS 10
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
#variable_conflict use_column
DECLARE
    own_subjects text[] := (SELECT subjects
                              FROM directory.account_subjects(of_account, sent_credential, sent_session, false));
BEGIN
    RETURN QUERY
    WITH target AS (SELECT * FROM directory.mount_targets(of_account, own_subjects, most_shares)),
    held AS (
        SELECT mount.*, holder.kind AS holder_kind, COALESCE(mount.parent, holder.entry) AS place,
               CASE WHEN holder.kind <> 'own' OR count(*) OVER (PARTITION BY mount.target) = 1
                    THEN mount.target END AS shown
          FROM target AS holder, LATERAL (SELECT * FROM directory.mount WHERE space = holder.space OFFSET 0) AS mount
         WHERE holder.kind <> 'share')
    SELECT COALESCE(held.target, target.entry), (SELECT name::text FROM directory.space WHERE space = held.space),
           held.holder_kind,
           (WITH RECURSIVE up (parent, key, path) AS (
                SELECT parent, key, '' COLLATE "C" FROM directory.entry WHERE space = held.space AND entry = held.place
                 UNION ALL
                SELECT above.parent, above.key, up.key || up.path
                  FROM up, LATERAL (SELECT parent, key FROM directory.entry
                                     WHERE space = held.space AND entry = up.parent OFFSET 0) AS above)
            SELECT path::text FROM up
             WHERE parent IS NULL AND key = '/'
               AND (SELECT true FROM directory.entry WHERE space = held.space AND parent = held.place
                       AND key IN (held.name, held.name || '/') AND NOT held.is_declined LIMIT 1) IS NULL),
           held.name::text, held.is_declined, held.ended_at, held.path, target.kind, found.name::text,
           (SELECT display_name FROM directory.account WHERE account = found.account),
           CASE WHEN top.parent IS NULL THEN NULL
                -- No app shows more of a name. Its end has the extension, or the slash of a folder.
                WHEN length(top.key) > 300 THEN left(top.key, 260) || right(top.key, 40) ELSE top.key END::text,
           top.created_at, found.key_id IS NOT NULL, total.bytes, total.files, total.tag,
           target.space IS NOT NULL AND directory.has_waiting_rows(target.space)
      FROM held FULL JOIN target ON target.entry = held.shown
      LEFT JOIN LATERAL (SELECT name, key_id, account FROM directory.space
                          WHERE space = target.space OFFSET 0) AS found ON true
      LEFT JOIN LATERAL (SELECT key, parent, created_at FROM directory.entry
                          WHERE space = target.space AND entry = target.entry OFFSET 0) AS top ON true
      LEFT JOIN LATERAL (SELECT bytes, files, tag FROM directory.total
                          WHERE space = target.space AND entry = target.entry LIMIT 1) AS total ON true
     ORDER BY 1, 3;
END
$$;

COMMENT ON FUNCTION directory.find_mounts(uuid, uuid, uuid, integer) IS
    'Returns the mounts of an account and of its groups with their targets, and the targets that have no mount; '
    'nothing if the request has lost its access';

-- The groups and shares that exist keep the names that the apps know: `team (group)` and `Plan (from ada).odt`, of at
-- most 254 bytes, and with the number of the entry if two of them, or an own entry, want the same name.
CREATE FUNCTION directory.former_mount_name(key text, mark text) RETURNS text LANGUAGE plpgsql IMMUTABLE AS $$
DECLARE
    stem text := regexp_replace(rtrim(key, '/'), '^(?=\uFEFF)', '_');
    extension text := COALESCE(substring(key FROM '.([.][^./]*)$'), '');
BEGIN
    IF octet_length(mark || extension) >= 254 THEN
        extension := '';
    END IF;
    stem := left(stem, length(stem) - length(extension));
    WHILE stem <> '' AND octet_length(stem || mark || extension) > 254 LOOP
        stem := left(stem, -1);
    END LOOP;
    RETURN stem || mark || extension;
END
$$;

INSERT INTO directory.mount (space, target, target_space, name)
WITH wanted AS (
    SELECT own.space, own_top.entry AS own_top, target.entry, target.space AS target_space, text.*,
           directory.former_mount_name(text.key, text.mark || ')') COLLATE "default" AS name
      FROM directory.account AS person
      JOIN directory.space AS own USING (account)
      JOIN directory.entry AS own_top ON own_top.space = own.space AND own_top.parent IS NULL AND own_top.key = '/'
     CROSS JOIN directory.mount_targets(person.account, ARRAY(
           SELECT 'account ' || group_id FROM directory.membership WHERE member = person.account)
           || ('account ' || person.account), 10000) AS target
      JOIN directory.space AS found ON found.space = target.space
      JOIN directory.entry AS top ON (top.space, top.entry) = (target.space, target.entry)
     CROSS JOIN LATERAL (
           SELECT CASE WHEN kind <> 'share' THEN found.name || '/' WHEN top.parent IS NULL THEN 'All files/'
                       ELSE top.key END,
                  CASE WHEN kind = 'share' THEN ' (from ' || found.name ELSE ' (group' END) AS text (key, mark)
     WHERE NOT person.is_group AND kind <> 'own' AND found.key_id IS NULL)
SELECT space, entry, target_space,
       CASE WHEN count(*) OVER (PARTITION BY space, lower(name)) = 1
                 AND NOT EXISTS (SELECT FROM directory.entry
                                  WHERE space = wanted.space AND parent = own_top
                                    AND key IN (wanted.name COLLATE "C", wanted.name COLLATE "C" || '/'))
            THEN name ELSE directory.former_mount_name(key, mark || ' ' || entry || ')') COLLATE "default" END
  FROM wanted
    ON CONFLICT DO NOTHING;

DROP FUNCTION directory.former_mount_name(text, text);
