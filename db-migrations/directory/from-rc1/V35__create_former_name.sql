-- Accounts and groups can be renamed, and their names may have spaces and @.

ALTER TABLE directory.account
    DROP CONSTRAINT account_name_check, ADD CHECK (name ~ '^[a-z0-9][a-z0-9._@ -]{0,63}$' AND name !~ ' $');

CREATE TABLE directory.former_name (
    account    uuid             NOT NULL REFERENCES directory.account ON DELETE CASCADE,
    renamed_at timestamptz      NOT NULL DEFAULT clock_timestamp(),
    name       text COLLATE "C" NOT NULL,
    PRIMARY KEY (account, renamed_at)
);

-- Finds the account that had a name at some time.
CREATE INDEX former_name_by_name ON directory.former_name (name, renamed_at);

COMMENT ON TABLE directory.former_name IS
    'One row per renaming of an account or group; older credentials can still use the name in paths';
COMMENT ON COLUMN directory.former_name.account IS 'Account or group that had the name';
COMMENT ON COLUMN directory.former_name.renamed_at IS 'When it got another name';
COMMENT ON COLUMN directory.former_name.name IS 'The name until then, which another account may have by now';

-- Finds the credentials that are limited to a space when it is renamed or deleted.
CREATE INDEX credential_by_folder_space ON directory.credential (folder_space) WHERE folder_space IS NOT NULL;

CREATE FUNCTION directory.present_name(id uuid, logged text, logged_at timestamptz) RETURNS text
    LANGUAGE plpgsql STABLE AS $$
DECLARE
    known uuid := COALESCE(id, (SELECT account FROM directory.former_name
                                 WHERE name = logged COLLATE "C" AND renamed_at > logged_at
                                 ORDER BY renamed_at LIMIT 1));
BEGIN
    RETURN COALESCE((SELECT name FROM directory.account WHERE account = known), (
        SELECT name || ' (deleted)' FROM directory.account
         WHERE name = logged COLLATE "C" AND (id IS NOT NULL OR EXISTS (
               SELECT FROM directory.audit
                WHERE action = 'delete-account' AND subject = logged COLLATE "default" AND at > logged_at))), logged);
END
$$;

COMMENT ON FUNCTION directory.present_name IS
    'The present name of the account that a log names, if possible by its id. That of a deleted account is marked if '
    'another account has it now. Other actors keep their names';
