ALTER TABLE directory.full_node ADD COLUMN disk_room bigint;

COMMENT ON COLUMN directory.full_node.disk_room IS
    'Bytes by which the directory may still grow; null unless this node runs its embedded primary';
