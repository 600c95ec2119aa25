-- More views for people and programs. None of them shows a key, a secret, or the hash of a secret.

CREATE OR REPLACE VIEW apidrive_view.files AS
SELECT space.name AS space, file.path, content.size,
       (SELECT count(*) FROM directory.version AS kept
         WHERE kept.space = file.space AND kept.entry = file.entry) AS versions,
       version.media_type, COALESCE(to_timestamp(version.mtime), file.stored_at) AS modified_at, file.stored_at,
       file.entry AS id, CASE WHEN multipart_tag IS NULL THEN encode(content.sha256, 'hex') END AS sha256,
       author.name::text AS author,
       ARRAY(SELECT tag::text FROM directory.entry_tag AS given
              WHERE given.space = file.space AND given.entry = file.entry ORDER BY tag) AS tags,
       version.s3_tags, version.metadata
  FROM directory.entry_path AS file
  JOIN directory.space ON space.space = file.space
  JOIN directory.version ON (version.space, version.entry, version.version) = (file.space, file.entry, file.version)
  JOIN directory.content ON content.space = version.space AND content.content = version.content
  LEFT JOIN directory.account AS author ON author.account = version.modified_by;

COMMENT ON COLUMN apidrive_view.files.id IS 'Id of the file, which stays the same when it is renamed or moved';
COMMENT ON COLUMN apidrive_view.files.sha256 IS
    'SHA-256 of the current version, in hexadecimal; null: it was uploaded in parts';
COMMENT ON COLUMN apidrive_view.files.author IS
    'Name of the account that wrote the current version; null: none, or it has been deleted';
COMMENT ON COLUMN apidrive_view.files.tags IS 'Tags that people have given the file, sorted';
COMMENT ON COLUMN apidrive_view.files.s3_tags IS 'Tags that an S3 client gave the current version: names and values';
COMMENT ON COLUMN apidrive_view.files.metadata IS 'Metadata of the current version: names and values';

CREATE VIEW apidrive_view.versions AS
SELECT space.name::text AS space, file.path::text, file.entry AS file_id, version.version,
       version.version = file.version AS is_current, content.size,
       CASE WHEN multipart_tag IS NULL THEN encode(content.sha256, 'hex') END AS sha256, author.name::text AS author,
       version.sender, version.media_type, version.stored_at, version.replaced_at, version.s3_tags, version.metadata,
       version.retain_until, version.legal_hold IS TRUE AS has_legal_hold
  FROM directory.entry_path AS file
  JOIN directory.space ON space.space = file.space
  JOIN directory.version ON (version.space, version.entry) = (file.space, file.entry)
  JOIN directory.content ON content.space = version.space AND content.content = version.content
  LEFT JOIN directory.account AS author ON author.account = version.modified_by;

COMMENT ON VIEW apidrive_view.versions IS 'One row per version of a file, without the files in the trash';
COMMENT ON COLUMN apidrive_view.versions.space IS 'Name of the space that contains the file';
COMMENT ON COLUMN apidrive_view.versions.path IS 'Present path of the file below the space';
COMMENT ON COLUMN apidrive_view.versions.file_id IS 'Id of the file';
COMMENT ON COLUMN apidrive_view.versions.version IS 'Number of the version, 1 for the first';
COMMENT ON COLUMN apidrive_view.versions.is_current IS 'Whether this is the current version';
COMMENT ON COLUMN apidrive_view.versions.size IS 'Size in bytes';
COMMENT ON COLUMN apidrive_view.versions.sha256 IS 'SHA-256 in hexadecimal; null: the version was uploaded in parts';
COMMENT ON COLUMN apidrive_view.versions.author IS
    'Name of the account that wrote it; null: none, or it has been deleted';
COMMENT ON COLUMN apidrive_view.versions.sender IS 'Name that the user of a link gave, which is not verified';
COMMENT ON COLUMN apidrive_view.versions.media_type IS 'Media type that the client gave';
COMMENT ON COLUMN apidrive_view.versions.stored_at IS 'When the version was written';
COMMENT ON COLUMN apidrive_view.versions.replaced_at IS 'When a newer version replaced it; null: the current version';
COMMENT ON COLUMN apidrive_view.versions.s3_tags IS 'Tags that an S3 client gave: names and values';
COMMENT ON COLUMN apidrive_view.versions.metadata IS 'Metadata that the client gave: names and values';
COMMENT ON COLUMN apidrive_view.versions.retain_until IS 'End of its retention by an object lock; null: it has none';
COMMENT ON COLUMN apidrive_view.versions.has_legal_hold IS 'Whether it is locked without an end';

-- A row appears when it has its position, so a reader that follows the positions misses none.
CREATE VIEW apidrive_view.changes AS
SELECT space.name::text AS space, change.space AS space_number, position, at AS changed_at, action, path, old_path,
       entry AS file_id, is_folder, files, actor, account.name::text AS account, change.credential AS credential_id,
       COALESCE(credential.name, session.user_agent) AS credential, change.client AS address, detail
  FROM directory.change
  JOIN directory.space ON space.space = change.space
  LEFT JOIN directory.account ON account.account = change.account
  LEFT JOIN directory.credential ON credential.id = change.credential
  LEFT JOIN directory.session ON session.id = change.credential
 WHERE position > 0;

COMMENT ON VIEW apidrive_view.changes IS
    'One row per change of a file or folder in the last year; space_number and position are a cursor';
COMMENT ON COLUMN apidrive_view.changes.space IS 'Name of the space';
COMMENT ON COLUMN apidrive_view.changes.space_number IS 'Number of the space, which stays the same when it is renamed';
COMMENT ON COLUMN apidrive_view.changes.position IS
    'Order in the space, without gaps; a new row always has a higher position than all that you have seen';
COMMENT ON COLUMN apidrive_view.changes.changed_at IS 'When the change was made; its row appears some seconds later';
COMMENT ON COLUMN apidrive_view.changes.action IS
    'write, touch, create, move, copy, trash, restore, delete, purge, prune, annotate, tag, configure, share, '
    'unshare; or read, if an administrator has read the file without a right of its own';
COMMENT ON COLUMN apidrive_view.changes.path IS 'Path below the space at that time; a deletion may abbreviate it';
COMMENT ON COLUMN apidrive_view.changes.old_path IS 'Path of the source of a move or copy; otherwise null';
COMMENT ON COLUMN apidrive_view.changes.file_id IS 'Id of the file or folder; null: the path had none';
COMMENT ON COLUMN apidrive_view.changes.is_folder IS 'Whether the path is that of a folder';
COMMENT ON COLUMN apidrive_view.changes.files IS
    'Files whose place or content has changed: 1 for a file, or those in a folder';
COMMENT ON COLUMN apidrive_view.changes.actor IS
    'Name of the account, token or protocol at that time; link and its id; or everybody';
COMMENT ON COLUMN apidrive_view.changes.account IS 'Present name of the account; null: none, or it has been deleted';
COMMENT ON COLUMN apidrive_view.changes.credential_id IS 'Id of the device, key or session; null: none';
COMMENT ON COLUMN apidrive_view.changes.credential IS 'Its name; for a session, the User-Agent; null: it has ended';
COMMENT ON COLUMN apidrive_view.changes.address IS 'Address of the client; for IPv6 its /64 network';
COMMENT ON COLUMN apidrive_view.changes.detail IS 'For example the recipient and rights of a share, or a tag';

CREATE VIEW apidrive_view.members AS
SELECT team.name::text AS group_name, person.name::text AS account, role, person.is_disabled
  FROM directory.membership
  JOIN directory.account AS team ON team.account = group_id
  JOIN directory.account AS person ON person.account = member;

COMMENT ON VIEW apidrive_view.members IS 'One row per member of a group';
COMMENT ON COLUMN apidrive_view.members.group_name IS 'Name of the group, and of its space';
COMMENT ON COLUMN apidrive_view.members.account IS 'Name of the person';
COMMENT ON COLUMN apidrive_view.members.role IS 'viewer, editor or manager';
COMMENT ON COLUMN apidrive_view.members.is_disabled IS 'Whether the person is locked out, and so has no rights';

-- The rules are those that each request uses: account_subjects, right_in_force and grant_in_force. They call
-- functions, which in a view would run with the privileges of the reader; hence a function with those of the owner.
CREATE FUNCTION directory.list_rights()
RETURNS TABLE (kind text, account text, space text, path text, is_prefix boolean, may_see boolean, may_read boolean,
               may_add boolean, may_change boolean, may_delete boolean, reason text, group_name text, share_id uuid,
               address text, ends_at timestamptz)
LANGUAGE sql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET jit = off AS $$
    WITH held AS (
        SELECT person.name, person.is_administrator, subject COLLATE "C" AS subject, team.name AS group_name
          FROM directory.account AS person
         CROSS JOIN LATERAL directory.account_subjects(person.account, NULL, NULL, false)
         CROSS JOIN LATERAL unnest(subjects) AS subject
          LEFT JOIN directory.account AS team ON team.account = split_part(subject, ' ', 2)::uuid AND team.is_group
         WHERE NOT person.is_group),
    given AS (
        SELECT subject, space, path, is_recursive AND version IS NULL AS is_prefix, may_see, may_read, may_add,
               may_change, may_delete,
               CASE WHEN id IS NOT NULL THEN 'share' WHEN is_recursive THEN 'space' ELSE 'upload' END AS reason,
               id AS share_id, ends_at
          FROM directory.right_in_force
          JOIN directory.entry_path USING (space, entry)
          LEFT JOIN directory.share USING (space, entry, subject)
         WHERE subject <> 'bucket' AND (downloads >= max_downloads OR sent >= 2::bigint * max_downloads) IS NOT TRUE
         UNION ALL
        SELECT subject, granted.space, bucket.key || granted.key, is_prefix,
               actions && '{LIST_BUCKET,LIST_BUCKET_VERSIONS,GET_OBJECT,GET_OBJECT_VERSION,DELETE_OBJECT}',
               actions && '{GET_OBJECT,GET_OBJECT_VERSION}', actions && '{PUT_OBJECT}', actions && '{PUT_OBJECT}',
               actions && '{DELETE_OBJECT}', 'bucket', NULL, NULL
          FROM directory.grant_in_force AS granted
          JOIN directory.entry AS bucket ON (bucket.space, bucket.entry) = (granted.space, granted.bucket)
         WHERE file = 0 OR (granted.space, file, bucket.key || granted.key)
                           IN (SELECT space, entry, path FROM directory.entry_path))
    SELECT CASE WHEN held.name IS NOT NULL THEN 'person' WHEN subject LIKE 'secret %' THEN 'uploader'
                ELSE split_part(subject, ' ', 1) END,
           held.name, space.name, path, is_prefix, bool_or(may_see), bool_or(may_read), bool_or(may_add),
           bool_or(may_change), bool_or(may_delete), reason, group_name, share_id,
           substring(subject FROM '^address (.*)'), ends_at
      FROM given LEFT JOIN held USING (subject) JOIN directory.space USING (space)
     WHERE (may_see OR may_add) AND (held.name IS NOT NULL OR subject !~ '^(account|editor) ')
     GROUP BY 1, 2, 3, 4, 5, 11, 12, 13, 14, 15
     UNION ALL
    SELECT 'person', held.name, space.name, '', true, true, true, true, true, true, 'administrator', NULL, NULL, NULL,
           NULL
      FROM (SELECT DISTINCT name FROM held WHERE is_administrator) AS held CROSS JOIN directory.space
$$;

COMMENT ON FUNCTION directory.list_rights() IS 'Returns the rows of the view apidrive_view.rights';

CREATE VIEW apidrive_view.rights AS SELECT * FROM directory.list_rights();

COMMENT ON VIEW apidrive_view.rights IS
    'One row per holder, place and reason of a right that works now, outside the trash. Rights only add up';
COMMENT ON COLUMN apidrive_view.rights.kind IS
    'person; link; address; accounts (all who are signed in); everybody (also strangers, in a bucket or if public '
    'access is on); uploader (of a public file, without an account); or protocol (clients of SOS and dtfc)';
COMMENT ON COLUMN apidrive_view.rights.account IS 'Name of the person; null for the other kinds';
COMMENT ON COLUMN apidrive_view.rights.space IS 'Name of the space';
COMMENT ON COLUMN apidrive_view.rights.path IS 'Path below the space; empty: the whole space';
COMMENT ON COLUMN apidrive_view.rights.is_prefix IS
    'Whether the right applies to all paths that begin with path; false: only to that path';
COMMENT ON COLUMN apidrive_view.rights.may_see IS 'Whether the holder may see names, sizes and times';
COMMENT ON COLUMN apidrive_view.rights.may_read IS 'Whether the holder may read files';
COMMENT ON COLUMN apidrive_view.rights.may_add IS 'Whether the holder may add files';
COMMENT ON COLUMN apidrive_view.rights.may_change IS 'Whether the holder may overwrite files';
COMMENT ON COLUMN apidrive_view.rights.may_delete IS 'Whether the holder may delete files';
COMMENT ON COLUMN apidrive_view.rights.reason IS
    'space (as its owner, as a member, or because it is public), share, bucket (its policy or an ACL), '
    'upload (of a public file), or administrator';
COMMENT ON COLUMN apidrive_view.rights.group_name IS 'Group through which the person has the right; null: none';
COMMENT ON COLUMN apidrive_view.rights.share_id IS 'Id of the link or share in the view shares; null: another reason';
COMMENT ON COLUMN apidrive_view.rights.address IS 'The address, for that kind; otherwise null';
COMMENT ON COLUMN apidrive_view.rights.ends_at IS 'When the right ends; null: never';
