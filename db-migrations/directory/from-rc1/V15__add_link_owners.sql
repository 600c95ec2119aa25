-- A link gives no more than its owner may give now. So does a share with an address or with everybody.

ALTER TABLE directory.share DROP CONSTRAINT share_creator_fkey;

COMMENT ON COLUMN directory.share.creator IS
    'Owner: the account or group that created the share or took it over, maybe deleted by now; null: a token';

CREATE FUNCTION directory.may_share(owner uuid, in_space integer) RETURNS boolean LANGUAGE plpgsql STABLE
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    RETURN owner IS NULL OR EXISTS (
        SELECT FROM directory.account AS me, directory.space
         WHERE me.account = owner AND space.space = in_space AND NOT is_disabled
           AND (is_administrator OR space.account = owner OR EXISTS (
                SELECT FROM directory.membership
                 WHERE member = owner AND group_id = space.account AND role <> 'viewer')));
END
$$;

COMMENT ON FUNCTION directory.may_share(uuid, integer) IS
    'Whether an account or group may share in a space now; true for null, which stands for a token of the drive';

CREATE FUNCTION directory.is_link(subject text) RETURNS boolean LANGUAGE sql IMMUTABLE AS $$
    SELECT subject LIKE 'link %' OR subject LIKE 'address %' OR subject = 'everybody'
$$;

COMMENT ON FUNCTION directory.is_link(text) IS
    'Whether a share with this subject works without a sign-in, and so depends on its owner';

CREATE VIEW directory.right_in_force AS
SELECT * FROM directory.right AS granted
 WHERE (ends_at IS NULL OR ends_at > now()) AND (NOT directory.is_link(subject) OR (
       SELECT directory.may_share(creator, space) FROM directory.share
        WHERE (space, entry, subject) = (granted.space, granted.entry, granted.subject)) IS NOT FALSE);

COMMENT ON VIEW directory.right_in_force IS 'The rights that have neither ended, nor stopped with their owner''s';
COMMENT ON COLUMN directory.right_in_force.space IS 'As in the table right';
COMMENT ON COLUMN directory.right_in_force.entry IS 'As in the table right';
COMMENT ON COLUMN directory.right_in_force.subject IS 'As in the table right';
COMMENT ON COLUMN directory.right_in_force.is_recursive IS 'As in the table right';
COMMENT ON COLUMN directory.right_in_force.may_see IS 'As in the table right';
COMMENT ON COLUMN directory.right_in_force.may_read IS 'As in the table right';
COMMENT ON COLUMN directory.right_in_force.may_add IS 'As in the table right';
COMMENT ON COLUMN directory.right_in_force.may_change IS 'As in the table right';
COMMENT ON COLUMN directory.right_in_force.may_delete IS 'As in the table right';
COMMENT ON COLUMN directory.right_in_force.ends_at IS 'As in the table right';

CREATE TABLE directory.link_stop (
    space      integer     NOT NULL REFERENCES directory.space ON DELETE CASCADE,
    owner      uuid        NOT NULL,
    owner_name text        NOT NULL,
    stopped_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (space, owner)
);

COMMENT ON TABLE directory.link_stop IS
    'One row per person whose links in a space stopped in the last 30 days; only for the news of its managers';
COMMENT ON COLUMN directory.link_stop.space IS 'Space that has the links';
COMMENT ON COLUMN directory.link_stop.owner IS 'Account of the person, maybe deleted by now';
COMMENT ON COLUMN directory.link_stop.owner_name IS 'Display name of the person';
COMMENT ON COLUMN directory.link_stop.stopped_at IS 'When the person last lost a right';

-- As in V5, except that it reads right_in_force.
CREATE OR REPLACE FUNCTION directory.find_paths(requests jsonb)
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
           (SELECT true FROM directory.lock
             WHERE space = found.space AND ends_at > now()
               AND (starts_with(whole.text, path) OR starts_with(path, whole.text)) LIMIT 1),
           found.versioning, found.is_from_s3,
           (SELECT true FROM directory.lifecycle WHERE space = found.space AND bucket = found.entries[2]),
           current.version, current.content
      FROM ROWS FROM (jsonb_to_recordset(requests) AS (name text, keys text[], account uuid, credential uuid,
                                                       session uuid, administers boolean, others text[]))
           WITH ORDINALITY AS given (name, keys, account, credential, session, administers, others, number)
     CROSS JOIN LATERAL (SELECT array_to_string(given.keys, '') OFFSET 0) AS whole (text)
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
             FROM directory.right_in_force,
                  LATERAL (SELECT may_see::integer + 2 * may_read::integer + 4 * may_add::integer
                                  + 8 * may_change::integer + 16 * may_delete::integer) AS rights (bits)
            WHERE space = found.space AND entry = ANY (found.entries)
              AND subject = ANY (signed_in.subjects || given.others || 'bucket'::text)) AS granted
      LEFT JOIN LATERAL (
           SELECT stored AS version,
                  (SELECT used FROM directory.content AS used
                    WHERE space = stored.space AND content = stored.content) AS content
             FROM directory.version AS stored
            WHERE entry = found.entry AND space = found.space AND version = found.version OFFSET 0) AS current ON true;
END
$$;
