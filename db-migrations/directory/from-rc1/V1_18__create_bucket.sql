-- Buckets that their owners have opened to others, by an S3 policy or ACL.

CREATE TABLE directory.bucket_name (
    name   text COLLATE "C" NOT NULL PRIMARY KEY,
    space  integer          NOT NULL,
    bucket bigint           NOT NULL,
    UNIQUE (space, bucket),
    FOREIGN KEY (space, bucket) REFERENCES directory.entry (space, entry) ON DELETE CASCADE
);
COMMENT ON TABLE directory.bucket_name IS 'One row per bucket that has claimed its name in the whole drive';
COMMENT ON COLUMN directory.bucket_name.name IS 'Name by which anonymous clients and other accounts find the bucket';
COMMENT ON COLUMN directory.bucket_name.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.bucket_name.bucket IS 'Number of the bucket''s folder';

-- All that opens a bucket depends on one share. Deleting that share deletes the policy and the ACLs.
CREATE TABLE directory.open_bucket (
    space   integer          NOT NULL,
    bucket  bigint           NOT NULL,
    subject text COLLATE "C" NOT NULL DEFAULT 'bucket' CHECK (subject = 'bucket'),
    policy  text,
    acl     text             NOT NULL DEFAULT 'private',
    PRIMARY KEY (space, bucket),
    FOREIGN KEY (space, bucket, subject) REFERENCES directory.share ON DELETE CASCADE
);
COMMENT ON TABLE directory.open_bucket IS 'One row per bucket that has a policy or an ACL, or an object with an ACL';
COMMENT ON COLUMN directory.open_bucket.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.open_bucket.bucket IS 'Number of the bucket''s folder';
COMMENT ON COLUMN directory.open_bucket.subject IS 'Subject of the bucket''s share';
COMMENT ON COLUMN directory.open_bucket.policy IS 'The policy as the client sent it; null: none';
COMMENT ON COLUMN directory.open_bucket.acl IS 'Name of the bucket''s canned ACL';

CREATE TABLE directory.bucket_grant (
    space       integer          NOT NULL,
    bucket      bigint           NOT NULL,
    is_from_acl boolean          NOT NULL,
    number      integer          NOT NULL,
    subject     text COLLATE "C" NOT NULL CHECK (subject ~ '^(everybody|accounts|account [0-9a-f-]{36})$'),
    actions     text[]           NOT NULL,
    key         text COLLATE "C" NOT NULL,
    is_prefix   boolean          NOT NULL,
    PRIMARY KEY (space, bucket, is_from_acl, number),
    FOREIGN KEY (space, bucket) REFERENCES directory.open_bucket ON DELETE CASCADE
);
COMMENT ON TABLE directory.bucket_grant IS 'One row per principal and resource in the policy or ACL of a bucket';
COMMENT ON COLUMN directory.bucket_grant.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.bucket_grant.bucket IS 'Number of the bucket''s folder';
COMMENT ON COLUMN directory.bucket_grant.is_from_acl IS 'Whether the ACL gives it; false: the policy';
COMMENT ON COLUMN directory.bucket_grant.number IS 'Position in the policy or ACL';
COMMENT ON COLUMN directory.bucket_grant.subject IS 'everybody, accounts (all that are signed in), or account ID';
COMMENT ON COLUMN directory.bucket_grant.actions IS 'What the subject may do, such as GET_OBJECT';
COMMENT ON COLUMN directory.bucket_grant.key IS 'Path below the bucket, or the beginning of such paths';
COMMENT ON COLUMN directory.bucket_grant.is_prefix IS 'Whether it applies to all keys that begin with key';

CREATE TABLE directory.object_acl (
    space   integer          NOT NULL,
    bucket  bigint           NOT NULL,
    entry   bigint           NOT NULL,
    version integer          NOT NULL,
    key     text COLLATE "C" NOT NULL,
    acl     text             NOT NULL CHECK (acl IN ('public-read', 'public-read-write', 'authenticated-read')),
    PRIMARY KEY (space, bucket, entry, version),
    UNIQUE (entry, space, version),
    FOREIGN KEY (space, bucket) REFERENCES directory.open_bucket ON DELETE CASCADE,
    FOREIGN KEY (entry, space, version) REFERENCES directory.version ON UPDATE CASCADE ON DELETE CASCADE
);
COMMENT ON TABLE directory.object_acl IS 'One row per version of a file whose canned ACL is not private';
COMMENT ON COLUMN directory.object_acl.space IS 'Space that contains the file';
COMMENT ON COLUMN directory.object_acl.bucket IS 'Number of the bucket''s folder';
COMMENT ON COLUMN directory.object_acl.entry IS 'Number of the file''s entry';
COMMENT ON COLUMN directory.object_acl.version IS 'Number of the version; the ACL applies while it is current';
COMMENT ON COLUMN directory.object_acl.key IS 'Path below the bucket; the ACL applies while the file is there';
COMMENT ON COLUMN directory.object_acl.acl IS 'Name of the canned ACL';

CREATE TABLE directory.access_control (
    space            integer NOT NULL,
    bucket           bigint  NOT NULL,
    blocks_acls      boolean,
    ignores_acls     boolean,
    blocks_policy    boolean,
    restricts_policy boolean,
    ownership        text    CHECK (ownership IN ('BucketOwnerEnforced', 'BucketOwnerPreferred', 'ObjectWriter')),
    CHECK (num_nulls(blocks_acls, ignores_acls, blocks_policy, restricts_policy) IN (0, 4)),
    PRIMARY KEY (space, bucket),
    FOREIGN KEY (space, bucket) REFERENCES directory.entry (space, entry) ON DELETE CASCADE
);
COMMENT ON TABLE directory.access_control IS 'One row per bucket with a public access block or ownership controls';
COMMENT ON COLUMN directory.access_control.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.access_control.bucket IS 'Number of the bucket''s folder';
COMMENT ON COLUMN directory.access_control.blocks_acls IS 'BlockPublicAcls; null: there is no public access block';
COMMENT ON COLUMN directory.access_control.ignores_acls IS 'IgnorePublicAcls';
COMMENT ON COLUMN directory.access_control.blocks_policy IS 'BlockPublicPolicy';
COMMENT ON COLUMN directory.access_control.restricts_policy IS 'RestrictPublicBuckets';
COMMENT ON COLUMN directory.access_control.ownership IS 'ObjectOwnership; BucketOwnerEnforced disables ACLs';

CREATE VIEW directory.grant_in_force AS
SELECT space, bucket, given.subject, actions, key, is_prefix, file
  FROM (SELECT space, bucket, is_from_acl, subject, actions, key, is_prefix, 0::bigint AS file
          FROM directory.bucket_grant
         UNION ALL
        SELECT space, bucket, true,
               CASE acl WHEN 'authenticated-read' THEN 'accounts' ELSE 'everybody' END COLLATE "C",
               '{GET_OBJECT}', key, false, entry
          FROM directory.object_acl AS own
         WHERE version = (SELECT version FROM directory.entry WHERE space = own.space AND entry = own.entry)) AS given
  LEFT JOIN directory.access_control USING (space, bucket)
 WHERE (SELECT may_see OR may_add FROM directory.right
         WHERE space = given.space AND entry = given.bucket AND subject = 'bucket')
   AND (given.subject LIKE 'account %' OR (SELECT allows_public_buckets FROM directory.policy))
   AND CASE WHEN is_from_acl THEN ignores_acls OR ownership = 'BucketOwnerEnforced'
            ELSE restricts_policy AND EXISTS (
                 SELECT FROM directory.bucket_grant
                  WHERE space = given.space AND bucket = given.bucket AND NOT is_from_acl AND subject = 'everybody')
       END IS NOT TRUE;
COMMENT ON VIEW directory.grant_in_force IS
    'What policies and ACLs allow, unless a review, a public access block or the administrators prevent it';
COMMENT ON COLUMN directory.grant_in_force.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.grant_in_force.bucket IS 'Number of the bucket''s folder';
COMMENT ON COLUMN directory.grant_in_force.subject IS 'everybody, accounts (all that are signed in), or account ID';
COMMENT ON COLUMN directory.grant_in_force.actions IS 'What the subject may do, such as GET_OBJECT';
COMMENT ON COLUMN directory.grant_in_force.key IS 'Path below the bucket, or the beginning of such paths';
COMMENT ON COLUMN directory.grant_in_force.is_prefix IS 'Whether it applies to all keys that begin with key';
COMMENT ON COLUMN directory.grant_in_force.file IS 'The only file that it applies to; 0: any file with such a key';

CREATE FUNCTION directory.audience(of_space integer, of_bucket bigint) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN (WITH given AS NOT MATERIALIZED (
                SELECT subject, file FROM directory.grant_in_force WHERE space = of_space AND bucket = of_bucket)
            SELECT CASE WHEN EXISTS (SELECT FROM given WHERE subject = 'everybody') THEN 'everybody'
                        WHEN EXISTS (SELECT FROM given WHERE subject = 'accounts') THEN 'all accounts'
                        ELSE (SELECT string_agg(DISTINCT name, ', ' ORDER BY name) FROM given
                                JOIN directory.account ON account = substring(subject FROM '^account (.*)')::uuid
                               WHERE file = 0) END);
END
$$;
COMMENT ON FUNCTION directory.audience(integer, bigint) IS
    'Returns who can use a bucket now: everybody, all accounts, or a list of names; null: only its owner';

-- A trigger, so that no protocol and no rewind can leave a claim or a policy on a folder with another name.
CREATE FUNCTION directory.close_bucket() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    DELETE FROM directory.bucket_name WHERE space = OLD.space AND bucket = OLD.entry;
    IF FOUND THEN
        DELETE FROM directory.right WHERE space = OLD.space AND entry = OLD.entry AND subject = 'bucket';
    END IF;
    RETURN NULL;
END
$$;
COMMENT ON FUNCTION directory.close_bucket() IS
    'Frees the name of a bucket that is renamed, moved or put in the trash, and deletes its policy and ACLs';
CREATE TRIGGER moved_bucket_is_closed AFTER UPDATE OF parent, key ON directory.entry
    FOR EACH ROW WHEN (OLD.version IS NULL AND (OLD.parent, OLD.key) IS DISTINCT FROM (NEW.parent, NEW.key))
    EXECUTE FUNCTION directory.close_bucket();

-- The settings of buckets that only S3 reads.

CREATE TABLE directory.bucket_setting (
    space integer NOT NULL,
    entry bigint  NOT NULL,
    name  text    NOT NULL,
    value text    NOT NULL,
    PRIMARY KEY (space, entry, name),
    FOREIGN KEY (space, entry) REFERENCES directory.entry (space, entry) ON DELETE CASCADE
);

COMMENT ON TABLE directory.bucket_setting IS 'One row per setting of a bucket that only S3 reads';
COMMENT ON COLUMN directory.bucket_setting.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.bucket_setting.entry IS 'Number of the folder that is the bucket';
COMMENT ON COLUMN directory.bucket_setting.name IS 'The setting, such as LOCATION or TAGS';
COMMENT ON COLUMN directory.bucket_setting.value IS 'The name of a region, or an XML document of S3';
