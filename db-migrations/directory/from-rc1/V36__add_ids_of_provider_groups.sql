-- The groups of a provider are known by their ids. A group whose id equals its name is known by name: all groups of
-- OpenID Connect are, and those of LDAP until the job has looked them up.

ALTER TABLE directory.provider_group RENAME COLUMN name TO id;
ALTER TABLE directory.provider_group ADD COLUMN name text, ADD COLUMN predates_ids boolean NOT NULL DEFAULT false;
UPDATE directory.provider_group SET name = id, predates_ids = kind = 'ldap';
ALTER TABLE directory.provider_group ALTER COLUMN name SET NOT NULL;

-- Finds the groups that are known by name.
CREATE INDEX provider_group_by_name ON directory.provider_group (kind, name);

COMMENT ON COLUMN directory.provider_group.id IS 'Id of the group at the provider; its name while no id is known';
COMMENT ON COLUMN directory.provider_group.name IS 'Last name of the group at the provider';
COMMENT ON COLUMN directory.provider_group.predates_ids IS
    'Whether the row is from a release without ids; it is deleted if the server no longer has a group of this name';

ALTER TABLE directory.provider ADD COLUMN required_group_id text, ADD COLUMN administrator_group_id text;

COMMENT ON COLUMN directory.provider.required_group_id IS 'Id of the required group; null: it is known by name';
COMMENT ON COLUMN directory.provider.administrator_group_id IS
    'Id of the group of the administrators; null: it is known by name';

ALTER TABLE directory.provider_link ADD COLUMN group_ids text[];

COMMENT ON COLUMN directory.provider_link.groups IS 'Names of the groups at the provider';
COMMENT ON COLUMN directory.provider_link.group_ids IS 'Their ids, in the same order; null: they are known by name';

ALTER TABLE directory.ldap_run ADD COLUMN removal text, ADD COLUMN is_confirmed boolean NOT NULL DEFAULT false;

COMMENT ON COLUMN directory.ldap_run.removal IS
    'SHA-256 of the people and memberships that the run would have removed; null: it did not stop to ask';
COMMENT ON COLUMN directory.ldap_run.is_confirmed IS 'Whether an administrator lets the next run remove exactly these';
