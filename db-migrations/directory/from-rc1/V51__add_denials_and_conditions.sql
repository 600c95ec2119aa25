-- A bucket policy can deny, and can have conditions on TLS and the client's address. Older builds would ignore both.

ALTER TABLE directory.access_control ADD denying_policy text, ADD denials_id uuid;

COMMENT ON TABLE directory.access_control IS
    'One row per bucket with a public access block, ownership controls, or a policy that denies something';
COMMENT ON COLUMN directory.access_control.denying_policy IS
    'The policy as the client sent it, if it has a Deny; these statements stay in force when the bucket is closed';
COMMENT ON COLUMN directory.access_control.denials_id IS 'New with each denying_policy; null without one';

ALTER TABLE directory.bucket_grant ADD condition text;

COMMENT ON COLUMN directory.bucket_grant.condition IS 'The conditions on TLS and the address, in JSON; null: none';

CREATE OR REPLACE VIEW directory.grant_in_force AS
SELECT space, bucket, given.subject, actions, key, is_prefix, file,
       'checked ' || NULLIF(concat(denials_id, condition), '') AS second_subject
  FROM (SELECT space, bucket, is_from_acl, subject, actions, key, is_prefix, 0::bigint AS file, condition
          FROM directory.bucket_grant
         UNION ALL
        SELECT space, bucket, true,
               CASE acl WHEN 'authenticated-read' THEN 'accounts' ELSE 'everybody' END COLLATE "C",
               '{GET_OBJECT}', key, false, entry, NULL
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

COMMENT ON COLUMN directory.grant_in_force.second_subject IS
    'A subject that the client also needs; S3 gives it after checking these denials and this condition; null: none';
