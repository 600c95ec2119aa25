-- A restricted folder of a group is the space of another group, and has a row of `mount` at its old place.

ALTER TABLE directory.moved_entry ADD COLUMN path text;

COMMENT ON COLUMN directory.moved_entry.path IS
    'Path of the entry in that space, before any deletion; null unless the entry takes its whole history along';

-- Finds the new number of an entry.
CREATE INDEX moved_entry_by_old ON directory.moved_entry (old, space);

-- Finds the outer group of a restricted folder.
CREATE INDEX mount_by_target ON directory.mount (target);

CREATE FUNCTION directory.restriction(integer) RETURNS SETOF directory.mount LANGUAGE sql STABLE AS $$
    SELECT * FROM directory.mount
     WHERE target = (SELECT entry FROM directory.entry WHERE space = $1 AND parent IS NULL AND key = '/')
       AND target_space = $1
       AND (SELECT is_group FROM directory.space JOIN directory.account USING (account) WHERE space = mount.space)
$$;

COMMENT ON FUNCTION directory.restriction(integer) IS
    'Returns the mount of a space in its outer group; no row unless the space is a restricted folder';
