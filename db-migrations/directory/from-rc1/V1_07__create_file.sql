-- The directory: spaces with their folders and files. The bytes of a file are chunks, kept by the pin of its content.
-- Every primary key contains `space`, so that a large directory can be divided by space among several servers.

CREATE TABLE directory.space (
    space              integer          NOT NULL GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    name               text COLLATE "C" NOT NULL UNIQUE
        CHECK (octet_length(name) BETWEEN 1 AND 255 AND name !~ '[/[:cntrl:]]'),
    max_versions       integer          CHECK (max_versions > 0),
    created_at         timestamptz      NOT NULL DEFAULT now(),
    account            uuid             UNIQUE REFERENCES directory.account,
    quota              bigint           CHECK (quota >= 0),
    used               bigint           CHECK (used >= 0),
    stored             bigint,
    parts              bigint,
    history_days       integer          NOT NULL DEFAULT 30 CHECK (history_days BETWEEN 1 AND 365),
    s3_history         boolean          NOT NULL DEFAULT false,
    peak               bigint,
    peak_until         timestamptz,
    history_cut_at     timestamptz,
    history_since      timestamptz,
    copies             integer          CHECK (copies BETWEEN 1 AND 8),
    compresses         boolean          NOT NULL DEFAULT false,
    earlier_copies     integer[]        NOT NULL DEFAULT '{}',
    most_days          integer          NOT NULL DEFAULT 30,
    most_copies        integer          NOT NULL DEFAULT 3,
    had_s3_history     boolean          NOT NULL DEFAULT false,
    search_in_contents boolean          NOT NULL DEFAULT true,
    row_limit          bigint           NOT NULL GENERATED ALWAYS AS (
        CASE WHEN quota IS NOT NULL THEN GREATEST(16000000, LEAST(quota, 10000000000), quota / 50)
             WHEN account IS NOT NULL THEN 10000000000 ELSE 1000000000 END) STORED,
    key_id bytea
        CHECK (key_id IS NULL OR octet_length(key_id) = 16 AND account IS NOT NULL),
    CHECK ((account IS NULL) = (name IN ('public', 'sos', 'dtfc'))),
    CHECK ((quota IS NULL) = (used IS NULL))
);

COMMENT ON TABLE directory.space IS 'One row per space: a drive with folders and files';
COMMENT ON COLUMN directory.space.space IS 'Number of the space';
COMMENT ON COLUMN directory.space.name IS 'First part of the path of each file in the space';
COMMENT ON COLUMN directory.space.max_versions IS
    'Versions that a public space keeps of each file, the current one included; null: a private space';
COMMENT ON COLUMN directory.space.stored IS 'Bytes of all contents, with the history; null without a quota';
COMMENT ON COLUMN directory.space.parts IS 'Bytes of unfinished multipart uploads; null without a quota';
COMMENT ON COLUMN directory.space.history_days IS 'How long replaced versions and the trash are kept';
COMMENT ON COLUMN directory.space.s3_history IS
    'Whether S3 overwrites and deletions leave history also in buckets that were created through S3';
COMMENT ON COLUMN directory.space.most_days IS 'Highest earlier history_days; a reset returns to it';
COMMENT ON COLUMN directory.space.most_copies IS 'Highest earlier copies, and at least 3; a reset returns to it';
COMMENT ON COLUMN directory.space.search_in_contents IS 'Whether the words in its files may be indexed';
COMMENT ON COLUMN directory.space.had_s3_history IS 'Whether s3_history was on earlier; a reset turns it on again';
COMMENT ON COLUMN directory.space.peak IS
    'For the budget of the history: the largest recent size in bytes, or the stored bytes when the quota was set';
COMMENT ON COLUMN directory.space.peak_until IS 'When peak no longer applies';
COMMENT ON COLUMN directory.space.history_cut_at IS 'When history was last removed for lack of room; null: never';
COMMENT ON COLUMN directory.space.history_since IS 'The tree of earlier moments is no longer known; null: it is';
COMMENT ON COLUMN directory.space.created_at IS 'When the space was created';
COMMENT ON COLUMN directory.space.account IS 'Account or group that owns this private space; null: a public space';
COMMENT ON COLUMN directory.space.copies IS 'Copies of new files, unless the client overrides it; null: the default';
COMMENT ON COLUMN directory.space.earlier_copies IS
    'Earlier values of copies, which files in chunks may still have; a null element: the default';
COMMENT ON COLUMN directory.space.compresses IS 'Whether new files are compressed before they are encrypted';
COMMENT ON COLUMN directory.space.quota IS 'Limit for used; null: none';
COMMENT ON COLUMN directory.space.used IS
    'Bytes that count against the quota; null without a quota, so that writers need not wait for this row';
COMMENT ON COLUMN directory.space.row_limit IS 'Limit for the bytes of the rows of the space; follows the quota';
COMMENT ON COLUMN directory.space.key_id IS
    'Identifies the key with which clients encrypt names and contents; null: they do not encrypt';

-- The sum of the two columns is an estimate, so that few writers wait for this row.
CREATE TABLE directory.row_usage (
    space       integer NOT NULL PRIMARY KEY REFERENCES directory.space ON DELETE CASCADE,
    counted     bigint  NOT NULL DEFAULT 0,
    added       bigint  NOT NULL,
    guest       text,
    guest_bytes bigint
) WITH (fillfactor = 50);

COMMENT ON TABLE directory.row_usage IS 'One row per space that has been changed: the bytes that its rows take';
COMMENT ON COLUMN directory.row_usage.space IS 'Number of the space';
COMMENT ON COLUMN directory.row_usage.counted IS 'Result of the last count: 256 bytes for each row, and its texts';
COMMENT ON COLUMN directory.row_usage.added IS 'Bytes of the rows that nodes have reported since then';
COMMENT ON COLUMN directory.row_usage.guest IS
    'The link or recipient whose changes of the last 30 days took the most bytes at the last count; null: none';
COMMENT ON COLUMN directory.row_usage.guest_bytes IS 'Bytes of these changes';

-- A folder has a key that ends in a slash, so a file "a" and a folder "a/" can exist side by side, as S3 clients
-- expect. Two folders in each space have no parent: "/", the top folder, and "trash/", which contains deleted files
-- and folders. A file with an empty key stores an S3 object whose name ends in a slash, such as "a/"; other
-- protocols do not list it.
CREATE TABLE directory.entry (
    space             integer          NOT NULL REFERENCES directory.space,
    entry             bigint           NOT NULL GENERATED BY DEFAULT AS IDENTITY,
    parent            bigint,
    key               text COLLATE "C" NOT NULL CHECK (octet_length(key) <= 1025),
    version           integer,
    stored_at         timestamptz      NOT NULL,
    created_at        timestamptz      NOT NULL DEFAULT now(),
    moved_at          timestamptz,
    placed_at         timestamptz,
    attributes        json,
    is_explicit       boolean          NOT NULL DEFAULT false,
    versioning        text             CHECK (versioning IN ('ENABLED', 'SUSPENDED')),
    is_from_s3        boolean          NOT NULL DEFAULT false,
    owner             text COLLATE "C",
    has_object_lock   boolean          NOT NULL DEFAULT false,
    default_lock_mode text             CHECK (default_lock_mode IN ('GOVERNANCE', 'COMPLIANCE')),
    default_lock_days integer          CHECK (default_lock_days > 0),
    is_lock_in_years  boolean          NOT NULL DEFAULT false,
    PRIMARY KEY (entry, space),
    FOREIGN KEY (space, parent) REFERENCES directory.entry (space, entry),
    CHECK ((version IS NULL) = (right(key, 1) = '/')),
    CHECK (strpos(key, '/') IN (0, length(key))),
    CHECK (NOT has_object_lock OR versioning IS NOT DISTINCT FROM 'ENABLED'),
    CHECK ((default_lock_mode IS NULL) = (default_lock_days IS NULL))
) WITH (fillfactor = 90, autovacuum_vacuum_scale_factor = 0.02, autovacuum_analyze_scale_factor = 0.02);

-- The planner expects one row in a space that is newer than the statistics. Any index that begins with `space` then
-- looks as good as the right one, and each lookup may read the whole space. So the primary key begins with `entry`,
-- and this index serves only statements with a condition on `parent`.
CREATE UNIQUE INDEX entry_by_parent ON directory.entry (space, parent, key) WHERE parent IS NOT NULL;
CREATE UNIQUE INDEX entry_without_parent ON directory.entry (space, key) WHERE parent IS NULL;
-- Finds the subfolders of a folder without reading its files.
CREATE INDEX folder_by_parent ON directory.entry (space, parent, key) WHERE right(key, 1) = '/';

COMMENT ON TABLE directory.entry IS 'One row per folder and per file';
COMMENT ON COLUMN directory.entry.space IS 'Space that contains the entry';
COMMENT ON COLUMN directory.entry.entry IS
    'Number of the entry; stays the same when the entry is renamed or moved, also to another private space';
COMMENT ON COLUMN directory.entry.parent IS
    'Folder that contains the entry; null: the top folder or the trash of the space';
COMMENT ON COLUMN directory.entry.key IS
    'Name in its folder, as the client sent it; the key of a folder ends in a slash';
COMMENT ON COLUMN directory.entry.version IS 'Number of the current version of the file; null: a folder';
COMMENT ON COLUMN directory.entry.stored_at IS 'When the file was last written, or the folder was created';
COMMENT ON COLUMN directory.entry.created_at IS 'When the file or folder was created';
COMMENT ON COLUMN directory.entry.moved_at IS
    'When the entry was last moved to another folder, to the trash or back; null: never';
COMMENT ON COLUMN directory.entry.placed_at IS
    'Since when the entry has this parent and key, by the clock of a node; null: since created_at';
COMMENT ON COLUMN directory.entry.attributes IS 'JSON object that a client saved, valid for all versions; null: none';
COMMENT ON COLUMN directory.entry.is_explicit IS
    'Whether a client asked for this folder; false: a file, or a folder that was created as a part of a longer path';
COMMENT ON COLUMN directory.entry.versioning IS 'S3 versioning state, if this folder is a bucket; null: never set';
COMMENT ON COLUMN directory.entry.is_from_s3 IS 'Whether this folder was created as a bucket through S3';
COMMENT ON COLUMN directory.entry.owner IS
    'The row counts against this account ID, address CIDR, or the operator; null: against its space only';
COMMENT ON COLUMN directory.entry.has_object_lock IS 'Whether versions can be locked, if this folder is a bucket';
COMMENT ON COLUMN directory.entry.default_lock_mode IS 'Mode of the bucket''s default retention; null: it has none';
COMMENT ON COLUMN directory.entry.default_lock_days IS 'For how long the default retention locks new versions';
COMMENT ON COLUMN directory.entry.is_lock_in_years IS 'Whether the client gave that period in years of 365 days';

-- No foreign key leads to `entry`: a rewind creates a deleted folder again, and names the files that it cannot restore.
CREATE TABLE directory.place (
    space      integer          NOT NULL REFERENCES directory.space ON DELETE CASCADE,
    entry      bigint           NOT NULL,
    parent     bigint           NOT NULL,
    key        text COLLATE "C" NOT NULL,
    since      timestamptz      NOT NULL,
    until      timestamptz      NOT NULL CHECK (until > since),
    renamed_by uuid,
    PRIMARY KEY (entry, space, since)
);

-- Lists a folder as it was. It does not begin with `space`, for the reason given at entry_by_parent.
CREATE INDEX place_by_parent ON directory.place (parent, space, key);
-- Finds the places whose time in the history has ended. The condition is always true: only a query that repeats
-- it can use this index, so a lookup by parent never reads all places of a space.
CREATE INDEX place_by_end ON directory.place (space, until) WHERE since < until;

COMMENT ON TABLE directory.place IS 'One row per place that a private file or folder has left, by a move or deletion';
COMMENT ON COLUMN directory.place.space IS 'Space that contained the entry';
COMMENT ON COLUMN directory.place.entry IS 'Number of the entry, which may have been deleted';
COMMENT ON COLUMN directory.place.parent IS 'Folder that contained the entry';
COMMENT ON COLUMN directory.place.key IS 'Name of the entry in that folder';
COMMENT ON COLUMN directory.place.since IS 'When the entry came there';
COMMENT ON COLUMN directory.place.until IS 'When the entry left; the row stays for the history_days of the space';
COMMENT ON COLUMN directory.place.renamed_by IS
    'Credential, session or account that renamed the file within its folder; null: it left in another way';

-- A move deletes its rows before it commits, so other transactions always find the table empty.
CREATE TABLE directory.moved_entry (
    space        integer          NOT NULL,
    entry        bigint           NOT NULL,
    old          bigint           NOT NULL,
    parent       bigint           NOT NULL,
    key          text COLLATE "C" NOT NULL,
    moved_at     timestamptz,
    since        timestamptz      NOT NULL,
    is_returning boolean          NOT NULL,
    PRIMARY KEY (space, entry)
);

COMMENT ON TABLE directory.moved_entry IS 'One row per file and folder that a transaction is moving to another space';
COMMENT ON COLUMN directory.moved_entry.space IS 'Space that gets the entry';
COMMENT ON COLUMN directory.moved_entry.entry IS 'Number of the entry in that space';
COMMENT ON COLUMN directory.moved_entry.old IS 'Number of the entry in the space that it leaves; usually the same';
COMMENT ON COLUMN directory.moved_entry.parent IS 'Folder that gets the entry';
COMMENT ON COLUMN directory.moved_entry.key IS 'Name of the entry in that folder';
COMMENT ON COLUMN directory.moved_entry.moved_at IS 'When the entry was last moved to another folder; null: never';
COMMENT ON COLUMN directory.moved_entry.since IS 'The mover may see the versions that were replaced after this time';
COMMENT ON COLUMN directory.moved_entry.is_returning IS
    'Whether the entry gets back its row in the trash of that space';

CREATE TABLE directory.tag (
    space integer          NOT NULL REFERENCES directory.space ON DELETE CASCADE,
    tag   text COLLATE "C" NOT NULL CHECK (length(tag) BETWEEN 1 AND 32),
    PRIMARY KEY (space, tag)
);

COMMENT ON TABLE directory.tag IS 'One row per tag of a space, whether or not an entry has it';
COMMENT ON COLUMN directory.tag.space IS 'Space whose entries can have the tag';
COMMENT ON COLUMN directory.tag.tag IS 'Name of the tag';

CREATE TABLE directory.entry_tag (
    space integer          NOT NULL,
    entry bigint           NOT NULL,
    tag   text COLLATE "C" NOT NULL,
    PRIMARY KEY (space, entry, tag),
    FOREIGN KEY (space, entry) REFERENCES directory.entry (space, entry) ON DELETE CASCADE,
    FOREIGN KEY (space, tag) REFERENCES directory.tag ON UPDATE CASCADE ON DELETE CASCADE
);

-- Finds the entries that have a tag.
CREATE INDEX entry_tag_by_tag ON directory.entry_tag (space, tag);

COMMENT ON TABLE directory.entry_tag IS 'One row per tag of a file or folder';
COMMENT ON COLUMN directory.entry_tag.space IS 'Space that contains the entry';
COMMENT ON COLUMN directory.entry_tag.entry IS 'Number of the entry';
COMMENT ON COLUMN directory.entry_tag.tag IS 'Name of the tag';

CREATE TABLE directory.content (
    space         integer     NOT NULL,
    content       uuid        NOT NULL,
    root          bytea       NOT NULL CHECK (octet_length(root) = 32),
    size          bigint      NOT NULL CHECK (size >= 0),
    sha1          bytea       CHECK (octet_length(sha1) = 20),
    sha256        bytea       NOT NULL CHECK (octet_length(sha256) = 32),
    sha512        bytea       CHECK (octet_length(sha512) = 64),
    stored_at     timestamptz NOT NULL,
    aes_key       bytea       CHECK (octet_length(aes_key) = 32),
    md5           bytea       CHECK (octet_length(md5) = 16),
    deflated      boolean     NOT NULL DEFAULT false,
    multipart_tag text,
    payer         text,
    inline        bytea       CHECK (inline IS NULL OR size <= 4096 AND aes_key IS NOT NULL),
    CHECK (num_nonnulls(aes_key) = num_nonnulls(md5, multipart_tag)),
    CHECK (aes_key IS NOT NULL OR num_nulls(sha1, sha512) = 0),
    PRIMARY KEY (space, content)
) WITH (toast_tuple_target = 4080);

-- Encrypted bytes do not compress. They stay in the row as long as two such rows fit a page. Larger ones go to TOAST,
-- where a file of 4 KiB takes 5.8 KB instead of a whole page.
ALTER TABLE directory.content ALTER inline SET STORAGE EXTERNAL;

-- Finds out whether the directory still needs a pin.
CREATE INDEX content_by_pin ON directory.content (content);

COMMENT ON TABLE directory.content IS 'One row per stored content: the bytes of a version, and of its copies';
COMMENT ON COLUMN directory.content.space IS 'Space that contains the versions';
COMMENT ON COLUMN directory.content.content IS
    'Pin of the chunks. A move gives it to a second space; it is released some days after no version uses it';
COMMENT ON COLUMN directory.content.root IS 'SHA-256 of the root chunk';
COMMENT ON COLUMN directory.content.size IS 'Size in bytes';
COMMENT ON COLUMN directory.content.sha1 IS 'SHA-1 of the bytes; in private spaces null unless the upload needed it';
COMMENT ON COLUMN directory.content.sha256 IS
    'SHA-256 of the bytes; if they were uploaded in parts, the SHA-256 of the SHA-256s of the parts';
COMMENT ON COLUMN directory.content.sha512 IS 'SHA-512 of the bytes; null in private spaces';
COMMENT ON COLUMN directory.content.stored_at IS 'When the bytes were stored';
COMMENT ON COLUMN directory.content.md5 IS 'MD5 of the bytes; null in public spaces and after an upload in parts';
COMMENT ON COLUMN directory.content.payer IS
    'The account or address that stored public bytes, for pending_release; null: the space';
COMMENT ON COLUMN directory.content.inline IS
    'The encrypted bytes of a small private file, which then has no chunk and no pin; root is their SHA-256';
COMMENT ON COLUMN directory.content.deflated IS 'Whether the bytes were compressed before they were encrypted';
COMMENT ON COLUMN directory.content.multipart_tag IS
    'ETag in S3 if the bytes were uploaded in parts; root and key are then those of the list of the parts';
COMMENT ON COLUMN directory.content.aes_key IS
    'AES-256-CTR key of the chunks; null in public spaces. The hashes are those of the plain bytes';

CREATE TABLE directory.version (
    space        integer     NOT NULL,
    entry        bigint      NOT NULL,
    version      integer     NOT NULL CHECK (version > 0),
    content      uuid        NOT NULL,
    media_type   text        NOT NULL,
    headers      jsonb       NOT NULL DEFAULT '{}',
    metadata     jsonb       NOT NULL,
    stored_at    timestamptz NOT NULL,
    mtime        numeric,
    executable   boolean     NOT NULL DEFAULT false,
    modified_by  uuid,
    sender       text,
    replaced_at  timestamptz,
    s3_id        uuid        DEFAULT gen_random_uuid(),
    s3_tags      jsonb       NOT NULL DEFAULT '{}',
    s3_checksum  jsonb       NOT NULL DEFAULT '{}',
    first_at     timestamptz,
    retired_at   timestamptz,
    owner        text COLLATE "C",
    lock_mode    text        CHECK (lock_mode IN ('GOVERNANCE', 'COMPLIANCE')),
    retain_until timestamptz,
    legal_hold   boolean,
    PRIMARY KEY (entry, space, version),
    FOREIGN KEY (space, entry) REFERENCES directory.entry (space, entry) ON DELETE CASCADE,
    FOREIGN KEY (space, content) REFERENCES directory.content ON UPDATE CASCADE,
    CHECK ((lock_mode IS NULL) = (retain_until IS NULL)),
    -- A locked version needs an id of its own: a second version with the id null could hide it.
    CHECK (s3_id IS NOT NULL OR retain_until IS NULL AND legal_hold IS NULL)
);

-- Checks whether any version still refers to a content; if none does, the content is deleted.
-- Neither index begins with `space`, for the reason given at entry_by_parent.
CREATE INDEX version_by_content ON directory.version (content, space);
-- Finds the versions whose time in the history has ended.
CREATE INDEX version_by_retirement ON directory.version (space, retired_at) WHERE retired_at IS NOT NULL;

COMMENT ON TABLE directory.version IS 'One row per version of a file';
COMMENT ON COLUMN directory.version.space IS 'Space that contains the file';
COMMENT ON COLUMN directory.version.entry IS 'Number of the file''s entry';
COMMENT ON COLUMN directory.version.version IS 'Number of the version, 1 for the first';
COMMENT ON COLUMN directory.version.content IS 'Content of the version; copies of a file share it';
COMMENT ON COLUMN directory.version.media_type IS 'Media type that the client gave';
COMMENT ON COLUMN directory.version.headers IS 'HTTP headers that each download repeats, such as Content-Encoding';
COMMENT ON COLUMN directory.version.metadata IS 'Metadata that the client gave';
COMMENT ON COLUMN directory.version.stored_at IS 'When the version was written';
COMMENT ON COLUMN directory.version.mtime IS
    'The client''s time of modification in seconds since 1970, because a timestamp has no nanoseconds; null: not sent';
COMMENT ON COLUMN directory.version.executable IS 'Whether the file is executable on the client';
COMMENT ON COLUMN directory.version.modified_by IS
    'Account that wrote the version, which may have been deleted since; null: the client had no account';
COMMENT ON COLUMN directory.version.sender IS 'Name that the user of a link gave, which is not verified; null: none';
COMMENT ON COLUMN directory.version.replaced_at IS
    'When a newer version replaced it; a later share does not give it. Null: the current version';
COMMENT ON COLUMN directory.version.s3_id IS
    'Version id in S3; null: an S3 client wrote the version while versioning was not enabled';
COMMENT ON COLUMN directory.version.s3_tags IS 'Tags that an S3 client gave: names and values';
COMMENT ON COLUMN directory.version.s3_checksum IS 'Checksum that an S3 client sent, by the name of its algorithm';
COMMENT ON COLUMN directory.version.first_at IS
    'The first stored_at, if the same bytes were written again; otherwise null';
COMMENT ON COLUMN directory.version.retired_at IS
    'When the version became history; null: it is current, is public, or was replaced in a bucket with versioning';
COMMENT ON COLUMN directory.version.owner IS
    'The row counts against this account ID, address CIDR, or the operator; null: against its space only';
COMMENT ON COLUMN directory.version.lock_mode IS
    'GOVERNANCE: the owner can shorten the retention; COMPLIANCE: nobody can; null: no retention';
COMMENT ON COLUMN directory.version.retain_until IS 'The version is locked until then, by the clock of the database';
COMMENT ON COLUMN directory.version.legal_hold IS 'Whether the version is locked without an end; null: never set';

CREATE TABLE directory.right (
    space        integer          NOT NULL,
    entry        bigint           NOT NULL,
    subject      text COLLATE "C" NOT NULL
        CHECK (subject ~ '^(everybody|protocol|bucket|(secret|link) [0-9a-f]{64}|address \S+)$'
               OR subject ~ '^(account|editor) [0-9a-f-]{36}$'),
    is_recursive boolean          NOT NULL,
    may_see      boolean          NOT NULL,
    may_read     boolean          NOT NULL,
    may_add      boolean          NOT NULL,
    may_change   boolean          NOT NULL,
    may_delete   boolean          NOT NULL,
    ends_at      timestamptz,
    CHECK (may_see OR NOT (may_read OR may_change OR may_delete)),
    PRIMARY KEY (space, entry, subject),
    FOREIGN KEY (space, entry) REFERENCES directory.entry (space, entry) ON DELETE CASCADE
);

-- Finds the shares that have ended.
CREATE INDEX right_by_end ON directory.right (ends_at) WHERE ends_at IS NOT NULL;

COMMENT ON TABLE directory.right IS 'One row per right: what a subject may do with a file or folder';
COMMENT ON COLUMN directory.right.space IS 'Space that contains the entry';
COMMENT ON COLUMN directory.right.entry IS 'Number of the entry';
COMMENT ON COLUMN directory.right.subject IS
    'everybody, protocol (SOS and dtfc clients), account ID, address CIDR, link SHA-256, or secret SHA-256 (uploader); '
    'editor ID (the editors and managers of a group); '
    'or bucket, which gives nothing and marks a bucket that is open to others';
COMMENT ON COLUMN directory.right.is_recursive IS
    'Whether the right applies to the folder and everything in it; false: only to the entry itself';
COMMENT ON COLUMN directory.right.may_see IS 'Whether the subject may see the name, size and times';
COMMENT ON COLUMN directory.right.may_read IS 'Whether the subject may read the bytes';
COMMENT ON COLUMN directory.right.may_add IS 'Whether the subject may add files and folders to the folder';
COMMENT ON COLUMN directory.right.may_change IS 'Whether the subject may write new versions, rename and move';
COMMENT ON COLUMN directory.right.may_delete IS 'Whether the subject may delete';
COMMENT ON COLUMN directory.right.ends_at IS 'When the right ends; null: never';

CREATE TABLE directory.share (
    space         integer          NOT NULL,
    entry         bigint           NOT NULL,
    subject       text COLLATE "C" NOT NULL,
    id            uuid             NOT NULL,
    creator       uuid             REFERENCES directory.account,
    created_at    timestamptz      NOT NULL,
    secret        text             CHECK ((secret IS NOT NULL) = (subject LIKE 'link %')),
    password      text,
    max_downloads integer          CHECK (max_downloads > 0),
    downloads     bigint           NOT NULL DEFAULT 0 CHECK (downloads BETWEEN 0 AND max_downloads),
    sent          numeric          NOT NULL DEFAULT 0,
    former_end    timestamptz,
    used_up_at    timestamptz,
    PRIMARY KEY (space, entry, subject),
    UNIQUE (space, id),
    FOREIGN KEY (space, entry, subject) REFERENCES directory.right ON UPDATE CASCADE ON DELETE CASCADE
);

-- Find a share by its id, a link by its secret, and the shares that an account has received or created.
CREATE INDEX share_by_id ON directory.share (id);
CREATE INDEX share_by_subject ON directory.share (subject);
CREATE INDEX share_by_creator ON directory.share (creator);

COMMENT ON TABLE directory.share IS 'One row per right that a person has given, by a link or directly';
COMMENT ON COLUMN directory.share.space IS 'Space that contains the entry';
COMMENT ON COLUMN directory.share.entry IS 'Number of the shared file or folder';
COMMENT ON COLUMN directory.share.subject IS 'Subject of the right';
COMMENT ON COLUMN directory.share.id IS 'Random id, by which clients delete the share';
COMMENT ON COLUMN directory.share.creator IS
    'Account that created the share, or the group that has inherited it; null: an administrator''s token';
COMMENT ON COLUMN directory.share.created_at IS 'When the share was created';
COMMENT ON COLUMN directory.share.former_end IS
    'The end, or infinity, before the file was last moved onto another; a save by renaming restores it';
COMMENT ON COLUMN directory.share.used_up_at IS
    'When a job first saw that the link had reached its download limit; null: it has not';
COMMENT ON COLUMN directory.share.secret IS
    'Secret of the link, encrypted with the master key (JWE, RFC 7516); null: not a link';
COMMENT ON COLUMN directory.share.password IS 'Argon2id hash of the link''s password; null: none';
COMMENT ON COLUMN directory.share.max_downloads IS 'The link ends after this number of downloads; null: no limit';
COMMENT ON COLUMN directory.share.downloads IS 'Answers that have sent the last byte of a file, or the end of a zip';
COMMENT ON COLUMN directory.share.sent IS
    'What a link with a limit has sent or is sending, in whole files: half of any file is 0.5. At most 2 * max_downloads';

CREATE TABLE directory.trash (
    space      integer     NOT NULL,
    entry      bigint      NOT NULL,
    path       text        NOT NULL,
    deleted_at timestamptz NOT NULL,
    ends_at    timestamptz NOT NULL,
    is_partial boolean     NOT NULL DEFAULT false,
    is_moved   boolean     NOT NULL DEFAULT false,
    deleted_by text,
    group_id   uuid        NOT NULL DEFAULT gen_random_uuid(),
    owner      text COLLATE "C",
    PRIMARY KEY (space, entry),
    FOREIGN KEY (space, entry) REFERENCES directory.entry (space, entry) ON DELETE CASCADE
);

-- Finds entries whose time in the trash has ended.
CREATE INDEX trash_by_end ON directory.trash (ends_at);
-- Find the last deletion of a client, and the items of a group in the order of restoring.
CREATE INDEX trash_by_client ON directory.trash (deleted_by, space, deleted_at);
CREATE INDEX trash_by_group ON directory.trash (group_id, octet_length(path), (-entry));

COMMENT ON TABLE directory.trash IS 'One row per file or folder in the trash';
COMMENT ON COLUMN directory.trash.space IS 'Space that contains the entry';
COMMENT ON COLUMN directory.trash.entry IS 'Number of the entry; its parent is the folder trash/';
COMMENT ON COLUMN directory.trash.path IS 'Path of the entry when it was deleted';
COMMENT ON COLUMN directory.trash.deleted_at IS 'When the entry was deleted';
COMMENT ON COLUMN directory.trash.is_partial IS
    'Whether a file of this item has lost its last version, so that it is missing or older than when it was deleted';
COMMENT ON COLUMN directory.trash.is_moved IS
    'Whether the entry was not deleted, but moved onto another file or to another space';
COMMENT ON COLUMN directory.trash.deleted_by IS
    'Name and address of the client, whose next deletion may join the group; null: none joins it';
COMMENT ON COLUMN directory.trash.group_id IS 'Random id that the items which were deleted together have in common';
COMMENT ON COLUMN directory.trash.ends_at IS 'When the entry is permanently deleted, with everything in it';
COMMENT ON COLUMN directory.trash.owner IS
    'The row counts against this account ID, address CIDR, or the operator; null: against its space only';

-- Deleting a key in a bucket with versioning moves its file to the trash and adds two rows: one for the file, then
-- one for the delete marker.
CREATE TABLE directory.deleted_key (
    space      integer          NOT NULL,
    bucket     bigint           NOT NULL,
    key        text COLLATE "C" NOT NULL,
    number     integer          NOT NULL,
    entry      bigint,
    marker     uuid             CHECK (marker IS NULL OR entry IS NULL),
    deleted_at timestamptz      NOT NULL,
    PRIMARY KEY (space, bucket, key, number),
    UNIQUE (space, entry),
    FOREIGN KEY (space, bucket) REFERENCES directory.entry (space, entry) ON DELETE CASCADE,
    FOREIGN KEY (space, entry) REFERENCES directory.trash ON DELETE CASCADE
);

COMMENT ON TABLE directory.deleted_key IS 'One row per S3 delete marker, and per file that a marker has hidden';
COMMENT ON COLUMN directory.deleted_key.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.deleted_key.bucket IS 'Number of the bucket''s folder';
COMMENT ON COLUMN directory.deleted_key.key IS 'Path below the bucket';
COMMENT ON COLUMN directory.deleted_key.number IS 'Order of the rows of one key; the newest has the highest number';
COMMENT ON COLUMN directory.deleted_key.entry IS 'The file in the trash; null: this row is a delete marker';
COMMENT ON COLUMN directory.deleted_key.marker IS 'Version id of the marker; null: a file, or suspended versioning';
COMMENT ON COLUMN directory.deleted_key.deleted_at IS 'When the key was deleted';

-- Transactions commit in another order than that of `number`, so readers follow `position`.
CREATE TABLE directory.change (
    space       integer     NOT NULL,
    position    bigint      NOT NULL DEFAULT 0,
    number      bigint      NOT NULL GENERATED ALWAYS AS IDENTITY,
    at          timestamptz NOT NULL,
    logged_at   timestamptz NOT NULL DEFAULT now(),
    actor       text        NOT NULL,
    client      cidr        NOT NULL,
    action      text        NOT NULL,
    entry       bigint,
    is_folder   boolean     NOT NULL DEFAULT false,
    path        text        NOT NULL,
    folders     bigint[]    NOT NULL DEFAULT '{}',
    old_path    text,
    old_folders bigint[],
    detail      text,
    objects     text,
    files       bigint      NOT NULL DEFAULT 0,
    PRIMARY KEY (space, position, number)
) WITH (autovacuum_vacuum_scale_factor = 0.02);

-- Finds the old rows, and orders an administrator's search in all spaces.
CREATE INDEX change_by_time ON directory.change (at, number);
-- Finds the activity of a file.
CREATE INDEX change_by_entry ON directory.change (entry, position) WHERE position > 0;
-- Finds the spaces that have rows to fold.
CREATE INDEX change_waiting ON directory.change (space) WHERE position = 0;

COMMENT ON TABLE directory.change IS 'One row per change of a file or folder: the log of changes';
COMMENT ON COLUMN directory.change.space IS 'Space that was changed';
COMMENT ON COLUMN directory.change.position IS 'Final order in the space, from 1 and without gaps; 0: not yet folded';
COMMENT ON COLUMN directory.change.number IS 'Number of the change, in the order of inserting';
COMMENT ON COLUMN directory.change.at IS 'When the change was made, by the clock of a node; the row stays for a year';
COMMENT ON COLUMN directory.change.logged_at IS 'The same by the clock of the database, to compare it with shares';
COMMENT ON COLUMN directory.change.actor IS 'Name of the account, token or protocol; link and its id; or everybody';
COMMENT ON COLUMN directory.change.client IS 'Address of the client; for IPv6 its /64 network';
COMMENT ON COLUMN directory.change.action IS
    'write, touch, create, move, copy, trash, restore, delete, purge, prune, annotate, tag, configure, share, unshare; '
    'or read, if an administrator has read the file without a right of its own';
COMMENT ON COLUMN directory.change.entry IS 'Number of the file or folder; null: the path had none';
COMMENT ON COLUMN directory.change.is_folder IS 'Whether the path is that of a folder';
COMMENT ON COLUMN directory.change.path IS 'Path of the file or folder. A deletion may abbreviate it';
COMMENT ON COLUMN directory.change.folders IS 'Numbers of the folders above it, from the top folder down';
COMMENT ON COLUMN directory.change.old_path IS 'Path of the source of a move or copy; otherwise null';
COMMENT ON COLUMN directory.change.old_folders IS 'Numbers of the folders above the source';
COMMENT ON COLUMN directory.change.detail IS
    'The recipient and rights of a share, a tag, the version read, a lifecycle rule, "another space", '
    'or the name that the user of a link gave; null: none';
COMMENT ON COLUMN directory.change.objects IS
    'For webhooks, a JSON array with [path below this one, S3 version id, size, ETag, is delete marker] for each file; '
    '[[null]]: too many files; null: no file was created or removed, or no webhook watches the path';
COMMENT ON COLUMN directory.change.files IS
    'Files whose place or content has changed: 1 for a file, or those in a folder; set when the row is folded';

-- A deletion does not count its folders, so that it frees more than it adds.
CREATE FUNCTION directory.text_bytes(directory.change) RETURNS integer LANGUAGE sql IMMUTABLE AS $$
    SELECT octet_length($1.path) + COALESCE(octet_length($1.old_path), 0) + COALESCE(octet_length($1.detail), 0)
         + COALESCE(octet_length($1.objects), 0)
         + CASE WHEN $1.action IN ('trash', 'delete', 'purge', 'prune') THEN 0
                ELSE 8 * cardinality($1.folders || $1.old_folders) END
$$;

COMMENT ON FUNCTION directory.text_bytes(directory.change) IS
    'Returns what a row of the log counts in the limit of its space, beyond the bytes that each row counts';

-- In the public space everybody may read and add files, and uploaders get the rights to change and delete theirs.
-- SOS and dtfc clients use the spaces sos and dtfc, under the rules of their protocols. Other clients have no rights
-- there: the file names are hashes, and a hash is enough to read a file.
WITH space AS (
    INSERT INTO directory.space (name, max_versions) VALUES ('public', 10), ('sos', 10), ('dtfc', 1)
    RETURNING space, name),
top AS (
    INSERT INTO directory.entry (space, key, stored_at)
    SELECT space, key, now() FROM space, (VALUES ('/'), ('trash/')) AS folder (key)
    RETURNING space, entry, key)
INSERT INTO directory.right (space, entry, subject, is_recursive, may_see, may_read, may_add, may_change, may_delete)
SELECT space, entry, 'everybody', true, true, true, true, false, false
  FROM top JOIN space USING (space) WHERE key = '/' AND name = 'public'
 UNION ALL
SELECT space, entry, 'protocol', true, true, true, true, true, true
  FROM top JOIN space USING (space) WHERE key = '/' AND name <> 'public';
