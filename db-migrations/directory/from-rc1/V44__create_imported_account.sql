-- What an import from Nextcloud has brought of people, groups and devices.

CREATE TABLE directory.imported_account (
    account          uuid    NOT NULL PRIMARY KEY REFERENCES directory.account ON DELETE CASCADE,
    instance         text    NOT NULL,
    is_group         boolean NOT NULL,
    id               text    NOT NULL,
    login            text,
    digest           text,
    display_name     text    NOT NULL,
    email            text,
    is_administrator boolean NOT NULL DEFAULT false,
    is_disabled      boolean NOT NULL DEFAULT false,
    password_digest  text,
    password         uuid,
    groups           uuid[]  NOT NULL DEFAULT '{}',
    quota            bigint,
    devices          uuid[]  NOT NULL DEFAULT '{}',
    UNIQUE (instance, is_group, id)
);

-- Finds the person who signs in with the name from Nextcloud.
CREATE INDEX imported_account_by_login ON directory.imported_account (login);

COMMENT ON TABLE directory.imported_account IS
    'One row per imported person or group, as Nextcloud last had it; a later run applies only the differences';
COMMENT ON COLUMN directory.imported_account.account IS 'The account or group in the drive';
COMMENT ON COLUMN directory.imported_account.instance IS 'The instanceid of the Nextcloud';
COMMENT ON COLUMN directory.imported_account.is_group IS 'Whether the id is that of a group';
COMMENT ON COLUMN directory.imported_account.id IS 'The uid or gid in Nextcloud';
COMMENT ON COLUMN directory.imported_account.login IS 'The uid in lower case, for signing in; null: a group';
COMMENT ON COLUMN directory.imported_account.digest IS
    'SHA-256 of all that the last run has sent; null: the next run sends it again';
COMMENT ON COLUMN directory.imported_account.display_name IS 'Display name in Nextcloud';
COMMENT ON COLUMN directory.imported_account.email IS 'E-mail address in Nextcloud';
COMMENT ON COLUMN directory.imported_account.is_administrator IS 'Whether the person administers Nextcloud';
COMMENT ON COLUMN directory.imported_account.is_disabled IS 'Whether the person is disabled or deleted in Nextcloud';
COMMENT ON COLUMN directory.imported_account.password_digest IS 'SHA-256 of the password''s hash in Nextcloud';
COMMENT ON COLUMN directory.imported_account.password IS
    'Credential of the imported password, which is gone if the password was changed here; null: none';
COMMENT ON COLUMN directory.imported_account.groups IS 'Groups of the drive for the person''s groups in Nextcloud';
COMMENT ON COLUMN directory.imported_account.quota IS 'Quota in Nextcloud, in bytes; null: none';
COMMENT ON COLUMN directory.imported_account.devices IS
    'Credentials of the imported app passwords, also of those that were disconnected here';

CREATE TABLE directory.imported_secret (
    instance text NOT NULL PRIMARY KEY,
    secret   text NOT NULL
);

COMMENT ON TABLE directory.imported_secret IS 'One row per Nextcloud whose app passwords were imported';
COMMENT ON COLUMN directory.imported_secret.instance IS 'The instanceid of the Nextcloud';
COMMENT ON COLUMN directory.imported_secret.secret IS
    'The secret that is part of each app password''s SHA-512, encrypted with the master key (JWE)';

ALTER TABLE directory.provider_link ADD COLUMN hash_prefix text;

COMMENT ON COLUMN directory.provider_link.hash_prefix IS
    'Until the first sign-in of an imported person, subject is the SHA-256 of this text and the real subject';

-- Finds the imported people who have not signed in yet.
CREATE INDEX provider_link_by_hash_prefix ON directory.provider_link (hash_prefix) WHERE hash_prefix IS NOT NULL;
