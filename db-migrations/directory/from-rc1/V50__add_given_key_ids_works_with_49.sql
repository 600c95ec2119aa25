-- A program that moves in from another S3 server keeps the id of its access key.

ALTER TABLE directory.credential ADD given_id text CHECK (given_id IS NULL OR kind = 'access-key');

-- Finds the access key that a signature names.
CREATE UNIQUE INDEX credential_by_given_id ON directory.credential (given_id) WHERE given_id IS NOT NULL;

COMMENT ON COLUMN directory.credential.given_id IS
    'Id of an access key in signatures, if an administrator chose it; null: signatures name the column id';
