-- A token of the drive that can only make backups. It has "administers" set, so that it works only while its maker is
-- an administrator.
ALTER TABLE directory.credential
    DROP CONSTRAINT credential_kind_check,
    DROP CONSTRAINT credential_check5,
    ADD CONSTRAINT credential_kind_check CHECK (
        CASE WHEN account IS NULL THEN kind IN ('token', 'link', 'backup-token')
             ELSE kind IN ('password', 'token', 'app-password', 'access-key', 'link', 'grant') END);

COMMENT ON COLUMN directory.credential.kind IS
    'A link sets the account''s password; without an account it opens the admin page. A backup-token only backs up';
