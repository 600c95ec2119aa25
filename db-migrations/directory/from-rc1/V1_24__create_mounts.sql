-- The top of the tree that a sync app shows: the person's own space, the spaces of their groups, and what others have
-- shared with them. Each idle app asks twice a minute, so this is one statement, and a function like find_paths.
-- A share is left out if it cannot be read, is in the trash, or is inside another folder of the result.
CREATE FUNCTION directory.find_mounts(of_account uuid, sent_credential uuid, sent_session uuid, most_shares integer)
RETURNS TABLE (kind text, space_name text, entry bigint, key text, is_whole_space boolean, created_at timestamptz,
               is_encrypted boolean, total_bytes bigint, total_files bigint, total_tag bigint, is_behind boolean)
LANGUAGE plpgsql STABLE ROWS 10
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
#variable_conflict use_column
DECLARE
    own_subjects text[] := (SELECT subjects
                              FROM directory.account_subjects(of_account, sent_credential, sent_session, false));
BEGIN
    RETURN QUERY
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
    shown AS (
        SELECT 'share' AS kind, space, entry
          FROM (SELECT * FROM received ORDER BY since, entry LIMIT most_shares) AS share
         WHERE (WITH RECURSIVE up (entry, parent, key) AS (
                    SELECT entry, parent, key FROM directory.entry WHERE space = share.space AND entry = share.entry
                     UNION ALL
                    SELECT above.* FROM up, LATERAL (SELECT entry, parent, key FROM directory.entry
                                                      WHERE space = share.space AND entry = up.parent
                                                     OFFSET 0) AS above)
                SELECT bool_or(parent IS NULL AND key = '/')
                       AND NOT bool_or(entry <> share.entry
                                       AND (share.space, entry) IN (SELECT space, entry FROM received))
                  FROM up))
    -- No app shows more of a name. Its end has the extension, or the slash of a folder.
    SELECT kind, found.name::text, mount.entry,
           CASE WHEN length(top.key) > 300 THEN left(top.key, 260) || right(top.key, 40) ELSE top.key END::text,
           top.parent IS NULL, top.created_at,
           found.key_id IS NOT NULL, total.bytes, total.files, total.tag, directory.has_waiting_rows(mount.space)
      FROM (SELECT * FROM own UNION ALL SELECT * FROM shown) AS mount
     CROSS JOIN LATERAL (SELECT name, key_id FROM directory.space WHERE space = mount.space OFFSET 0) AS found
     CROSS JOIN LATERAL (SELECT key, parent, created_at FROM directory.entry
                          WHERE space = mount.space AND entry = mount.entry OFFSET 0) AS top
      LEFT JOIN LATERAL (SELECT bytes, files, tag FROM directory.total
                          WHERE space = mount.space AND entry = mount.entry LIMIT 1) AS total ON true
     ORDER BY mount.entry;
END
$$;

COMMENT ON FUNCTION directory.find_mounts(uuid, uuid, uuid, integer) IS
    'Returns one row for the space of an account, for that of each of its groups, and for each of the oldest shares '
    'that it has received; none if the request has lost its access';

-- An app reads the rights in a folder again only if the folder's tag has changed. The log covers changes of shares.
CREATE FUNCTION directory.note_shared_entries() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO directory.changed_entry (space, entry)
    SELECT space, entry FROM directory.share WHERE subject = 'account ' || COALESCE(NEW.group_id, OLD.group_id);
    RETURN NULL;
END
$$;

COMMENT ON FUNCTION directory.note_shared_entries() IS
    'Adds a row of changed_entry for each entry that is shared with the group of a row of membership';

CREATE TRIGGER note_change AFTER INSERT OR DELETE ON directory.membership
    FOR EACH ROW EXECUTE FUNCTION directory.note_shared_entries();
