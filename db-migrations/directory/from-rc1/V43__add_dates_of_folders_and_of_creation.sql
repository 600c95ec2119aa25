-- A file keeps the time at which a client has created it, and the date of a folder follows its contents.

ALTER TABLE directory.version ADD btime numeric;

COMMENT ON COLUMN directory.version.btime IS
    'The client''s time of creation in seconds since 1970; null: not sent with this version or an earlier one';

-- An existing folder shows the time of its creation until something in it changes.
ALTER TABLE directory.total ADD changed_at timestamptz;

COMMENT ON COLUMN directory.total.changed_at IS
    'When anything below the folder was last added, written, moved or removed; null: not known, or a file';

-- These two functions also return that column now.
DROP FUNCTION directory.describe_entry, directory.find_mounts;

CREATE FUNCTION directory.describe_entry(of_space integer, of_entry bigint)
RETURNS TABLE (created_at timestamptz, stored_at timestamptz, properties text, total_bytes bigint, total_files bigint,
               total_tag bigint, total_changed_at timestamptz, is_behind boolean)
LANGUAGE plpgsql STABLE STRICT ROWS 1
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
#variable_conflict use_column
BEGIN
    RETURN QUERY
    SELECT created_at, stored_at,
           COALESCE((SELECT properties::text FROM directory.dead_properties
                      WHERE space = of_space AND entry = of_entry), '{}'),
           total.*, version IS NULL AND directory.has_waiting_rows(of_space)
      FROM directory.entry
      LEFT JOIN LATERAL (SELECT bytes, files, tag, changed_at FROM directory.total
                          WHERE version IS NULL AND space = of_space AND entry = of_entry LIMIT 1) AS total ON true
     WHERE space = of_space AND entry = of_entry;
END
$$;

COMMENT ON FUNCTION directory.describe_entry(integer, bigint) IS
    'Returns the times and WebDAV properties of an entry; for a folder also its total, and whether that is behind';

CREATE FUNCTION directory.find_mounts(of_account uuid, sent_credential uuid, sent_session uuid, most_shares integer)
RETURNS TABLE (id bigint, entry bigint, holder text, holder_kind text, folder text, name text, is_declined boolean,
               ended_at timestamptz, last_path text, kind text, space_name text, owner_name text, key text,
               created_at timestamptz, is_encrypted boolean, total_bytes bigint, total_files bigint, total_tag bigint,
               total_changed_at timestamptz, is_behind boolean)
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
               CASE WHEN holder.kind <> 'own' OR count(*) OVER (PARTITION BY mount.target, mount.target_space) = 1
                    THEN mount.target END AS shown
          FROM target AS holder, LATERAL (SELECT * FROM directory.mount WHERE space = holder.space OFFSET 0) AS mount
         WHERE holder.kind <> 'share')
    SELECT held.id, target.entry, (SELECT name::text FROM directory.space WHERE space = held.space), held.holder_kind,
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
           top.created_at, found.key_id IS NOT NULL, total.bytes, total.files, total.tag, total.changed_at,
           target.space IS NOT NULL AND directory.has_waiting_rows(target.space)
      FROM held FULL JOIN target ON target.space = held.target_space AND target.entry = held.shown
      LEFT JOIN LATERAL (SELECT name, key_id, account FROM directory.space
                          WHERE space = target.space OFFSET 0) AS found ON true
      LEFT JOIN LATERAL (SELECT key, parent, created_at FROM directory.entry
                          WHERE space = target.space AND entry = target.entry OFFSET 0) AS top ON true
      LEFT JOIN LATERAL (SELECT bytes, files, tag, changed_at FROM directory.total
                          WHERE space = target.space AND entry = target.entry LIMIT 1) AS total ON true
     ORDER BY 1, 2;
END
$$;

COMMENT ON FUNCTION directory.find_mounts(uuid, uuid, uuid, integer) IS
    'Returns the mounts of an account and of its groups with their targets, and the targets that have no mount; '
    'nothing if the request has lost its access';
