-- The address of a file and the target of a mount get their space, because an entry in another space can have the same
-- number. Also removes a column that nothing reads, and corrects comments that describe mechanisms which are gone.

DELETE FROM directory.session WHERE kind = 'file';
ALTER TABLE directory.session ADD file_space integer;

COMMENT ON COLUMN directory.session.file_space IS 'Space of that entry; null for other kinds';

-- Of several entries with the number, a mount gets the top of a space, or else the one that was shared first.
ALTER TABLE directory.mount ADD target_space integer;
UPDATE directory.mount SET target_space = (
    SELECT space FROM directory.entry AS found WHERE entry = mount.target
     ORDER BY parent IS NULL DESC,
              (SELECT min(created_at) FROM directory.share WHERE space = found.space AND entry = found.entry), space
     LIMIT 1);
DELETE FROM directory.mount WHERE target_space IS NULL;
ALTER TABLE directory.mount ALTER target_space SET NOT NULL;

COMMENT ON COLUMN directory.mount.target_space IS 'Space of the target; follows when a share moves to another space';

CREATE OR REPLACE FUNCTION directory.find_mounts(of_account uuid, sent_credential uuid, sent_session uuid,
                                                 most_shares integer)
RETURNS TABLE (entry bigint, holder text, holder_kind text, folder text, name text, is_declined boolean,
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
           top.created_at, found.key_id IS NOT NULL, total.bytes, total.files, total.tag, total.changed_at,
           target.space IS NOT NULL AND directory.has_waiting_rows(target.space)
      FROM held FULL JOIN target ON target.space = held.target_space AND target.entry = held.shown
      LEFT JOIN LATERAL (SELECT name, key_id, account FROM directory.space
                          WHERE space = target.space OFFSET 0) AS found ON true
      LEFT JOIN LATERAL (SELECT key, parent, created_at FROM directory.entry
                          WHERE space = target.space AND entry = target.entry OFFSET 0) AS top ON true
      LEFT JOIN LATERAL (SELECT bytes, files, tag, changed_at FROM directory.total
                          WHERE space = target.space AND entry = target.entry LIMIT 1) AS total ON true
     ORDER BY 1, 3;
END
$$;

ALTER TABLE directory.dtfc_switch DROP disabled_at;

COMMENT ON COLUMN directory.trash.owner IS
    'Who put it there in a public space: account ID, address CIDR, or operator; null: a private space';
COMMENT ON COLUMN directory.dead_properties.owner IS
    'Who last set them in a public space: account ID, address CIDR, or operator; null: a private space';
COMMENT ON VIEW directory.grant_in_force IS
    'What policies and ACLs allow, unless a public access block or the administrators prevent it';
