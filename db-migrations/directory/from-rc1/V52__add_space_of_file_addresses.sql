-- The address of a file gets its space, because an entry in another space can have the same number. Also removes a
-- column that nothing reads, and corrects comments that describe mechanisms which are gone.

DELETE FROM directory.session WHERE kind = 'file';
ALTER TABLE directory.session ADD file_space integer;

COMMENT ON COLUMN directory.session.file_space IS 'Space of that entry; null for other kinds';

ALTER TABLE directory.dtfc_switch DROP disabled_at;

COMMENT ON COLUMN directory.trash.owner IS
    'Who put it there in a public space: account ID, address CIDR, or operator; null: a private space';
COMMENT ON COLUMN directory.dead_properties.owner IS
    'Who last set them in a public space: account ID, address CIDR, or operator; null: a private space';
COMMENT ON VIEW directory.grant_in_force IS
    'What policies and ACLs allow, unless a public access block or the administrators prevent it';
