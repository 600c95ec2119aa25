-- The statement with which each read and each change of a file begins.

-- A running request, such as a slow upload, loses its rights when its credential is revoked or suspended, and some
-- minutes after it has expired. It loses them with its session only after a reset, so that a long download outlasts a
-- session that expires. A request that began as an administrator's loses its rights when the account is demoted.
-- Every member has the subject "account ID" of the group; higher roles add "editor ID" and "manager ID". An account
-- is the manager of its own space.
CREATE FUNCTION directory.account_subjects(of_account uuid, sent_credential uuid, sent_session uuid,
                                           administers boolean)
RETURNS TABLE (subjects text[]) LANGUAGE sql STABLE AS $$
    SELECT ARRAY(SELECT unnest(prefixes) || owner
                   FROM (SELECT account, 'manager'
                          UNION ALL
                         SELECT group_id, role FROM directory.membership WHERE member = account) AS held (owner, role),
                        LATERAL (SELECT CASE role WHEN 'viewer' THEN ARRAY['account ']
                                                  WHEN 'editor' THEN ARRAY['account ', 'editor ']
                                                  ELSE ARRAY['account ', 'editor ', 'manager '] END) AS named (prefixes))
      FROM directory.account
     WHERE account = of_account AND NOT is_disabled AND NOT is_paused AND (is_administrator OR NOT administers)
       AND (sent_credential IS NULL
            OR (SELECT account FROM directory.credential WHERE id = sent_credential AND NOT is_suspended) = of_account)
       AND (sent_session IS NULL OR reset_at IS NULL OR reset_at < now() - interval '30 days'
            OR (SELECT true FROM directory.session WHERE id = sent_session))
$$;

COMMENT ON FUNCTION directory.account_subjects(uuid, uuid, uuid, boolean) IS
    'Returns one row with the subjects of an account and its groups; none if the request has lost its access';

-- A function, because its settings then need no statement of their own. A plan that was made while a table was small
-- would scan it for each lookup, and planning this query takes ten times as long as running it.
-- The argument is a JSON array with an object for each path and its caller; their members are the columns of "given".
-- Rights are bits: 1 see, 2 read, 4 add, 8 change, 16 delete. A boolean that is null means false.
CREATE FUNCTION directory.find_paths(requests jsonb)
RETURNS TABLE (number bigint, space integer, entries bigint[], missing_keys text[], was_moved boolean,
               own_subjects text[], inherited_rights integer, last_rights integer, is_open_bucket boolean,
               has_locks boolean, versioning text, is_from_s3 boolean, has_lifecycle boolean,
               current_version directory.version, current_content directory.content)
LANGUAGE plpgsql STABLE ROWS 1
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
#variable_conflict use_column
BEGIN
    RETURN QUERY
    SELECT given.number, found.space, found.entries, given.keys[depth + 1:], found.was_moved, signed_in.subjects,
           granted.inherited, granted.last, granted.is_open_bucket,
           (SELECT true FROM directory.lock, LATERAL (SELECT array_to_string(given.keys, '')) AS whole (text)
             WHERE space = found.space AND ends_at > now()
               AND (starts_with(whole.text, path) OR starts_with(path, whole.text)) LIMIT 1),
           found.versioning, found.is_from_s3,
           (SELECT true FROM directory.lifecycle WHERE space = found.space AND bucket = found.entries[2]),
           current.version, current.content
      FROM ROWS FROM (jsonb_to_recordset(requests) AS (name text, keys text[], account uuid, credential uuid,
                                                       session uuid, administers boolean, others text[]))
           WITH ORDINALITY AS given (name, keys, account, credential, session, administers, others, number)
      LEFT JOIN LATERAL (
           WITH RECURSIVE walk (depth, space, entry, version, entries, was_moved, versioning, is_from_s3) AS (
               SELECT 0, space, entry, version, ARRAY[entry], false, versioning, is_from_s3 FROM directory.entry
                WHERE space = (SELECT space FROM directory.space WHERE name = given.name)
                  AND parent IS NULL AND key = '/'
                UNION ALL
               SELECT depth + 1, space, child.entry, child.version, entries || child.entry,
                      was_moved OR moved_at IS NOT NULL,
                      CASE depth WHEN 0 THEN child.versioning ELSE walk.versioning END,
                      CASE depth WHEN 0 THEN child.is_from_s3 ELSE walk.is_from_s3 END
                 FROM walk, LATERAL (
                      SELECT entry, version, moved_at, versioning, is_from_s3 FROM directory.entry
                       WHERE space = walk.space AND parent = walk.entry AND key = given.keys[depth + 1]
                      OFFSET 0) AS child)
           SELECT * FROM walk ORDER BY depth DESC LIMIT 1) AS found ON true
      LEFT JOIN LATERAL (
           SELECT * FROM directory.account_subjects(given.account, given.credential, given.session, given.administers)
           OFFSET 0) AS signed_in ON true
     CROSS JOIN LATERAL (
           SELECT bit_or(bits) FILTER (WHERE subject <> 'bucket' AND is_recursive) AS inherited,
                  bit_or(bits) FILTER (WHERE subject <> 'bucket' AND entry = found.entry) AS last,
                  bool_or(subject = 'bucket') AS is_open_bucket
             FROM directory.right,
                  LATERAL (SELECT may_see::integer + 2 * may_read::integer + 4 * may_add::integer
                                  + 8 * may_change::integer + 16 * may_delete::integer) AS rights (bits)
            WHERE space = found.space AND entry = ANY (found.entries)
              AND subject = ANY (signed_in.subjects || given.others || 'bucket'::text)
              AND (ends_at IS NULL OR ends_at > now())) AS granted
      LEFT JOIN LATERAL (
           SELECT stored AS version,
                  (SELECT used FROM directory.content AS used
                    WHERE space = stored.space AND content = stored.content) AS content
             FROM directory.version AS stored
            WHERE entry = found.entry AND space = found.space AND version = found.version OFFSET 0) AS current ON true;
END
$$;

COMMENT ON FUNCTION directory.find_paths(jsonb) IS
    'Returns one row for each path: the entries along it as far as they exist, the rights of its caller, whether a '
    'WebDAV lock may apply, the settings of its bucket, and the current version of its file';

-- The next two are functions for the same reason as find_paths. One statement can call all three.
CREATE FUNCTION directory.has_waiting_rows(of_space integer) RETURNS boolean LANGUAGE plpgsql STABLE
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    RETURN EXISTS (SELECT FROM directory.changed_entry WHERE space = of_space)
        OR EXISTS (SELECT FROM directory.change WHERE space = of_space AND position = 0);
END
$$;

COMMENT ON FUNCTION directory.has_waiting_rows(integer) IS
    'Whether a space has changes that its totals and the positions in its log do not include yet';

CREATE FUNCTION directory.describe_entry(of_space integer, of_entry bigint)
RETURNS TABLE (created_at timestamptz, stored_at timestamptz, properties text, total_bytes bigint, total_files bigint,
               total_tag bigint, is_behind boolean)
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
      LEFT JOIN LATERAL (SELECT bytes, files, tag FROM directory.total
                          WHERE version IS NULL AND space = of_space AND entry = of_entry LIMIT 1) AS total ON true
     WHERE space = of_space AND entry = of_entry;
END
$$;

COMMENT ON FUNCTION directory.describe_entry(integer, bigint) IS
    'Returns the times and WebDAV properties of an entry; for a folder also its total, and whether that is behind';
