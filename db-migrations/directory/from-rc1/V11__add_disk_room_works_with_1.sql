ALTER TABLE directory.full_node ADD COLUMN disk_room bigint;

COMMENT ON COLUMN directory.full_node.disk_room IS
    'Bytes by which the directory may still grow, or -1 without a reserve; null unless this node runs its primary';

CREATE FUNCTION directory.disk_room() RETURNS bigint LANGUAGE sql STABLE AS $$
    SELECT COALESCE(min(disk_room), 9223372036854775807) FROM directory.full_node
$$;

COMMENT ON FUNCTION directory.disk_room() IS
    'Bytes by which the directory may still grow, as of about a second ago; the largest bigint if that is unknown';
