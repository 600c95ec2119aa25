-- What tells an editor's save from other renames and deletions.

ALTER TABLE directory.place ADD COLUMN is_backup boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN directory.place.is_backup IS 'Whether the file was renamed to an editor''s temporary name';
COMMENT ON COLUMN directory.place.renamed_by IS
    'Credential or account that renamed the file within its folder; null: a session did, or it left in another way';

ALTER TABLE directory.trash ADD COLUMN deleted_with uuid;
COMMENT ON COLUMN directory.trash.deleted_with IS
    'Credential or account that deleted the entry; null: the deletion cannot be a part of an editor''s save';

-- An acceptance ends with the claim of the name, so it never passes to another bucket.
CREATE TABLE directory.accepted_bucket (
    space   integer NOT NULL,
    bucket  bigint  NOT NULL,
    account uuid    NOT NULL REFERENCES directory.account ON DELETE CASCADE,
    PRIMARY KEY (space, bucket, account),
    FOREIGN KEY (space, bucket) REFERENCES directory.bucket_name (space, bucket) ON DELETE CASCADE
);

-- Lists the buckets that an account has accepted.
CREATE INDEX accepted_bucket_by_account ON directory.accepted_bucket (account);

COMMENT ON TABLE directory.accepted_bucket IS
    'One row per account and bucket of another space to which its access keys write without naming the owner';
COMMENT ON COLUMN directory.accepted_bucket.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.accepted_bucket.bucket IS 'Number of the bucket''s folder';
COMMENT ON COLUMN directory.accepted_bucket.account IS 'Account that has accepted the bucket';
