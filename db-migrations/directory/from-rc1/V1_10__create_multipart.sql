-- Multipart uploads of S3 and of sync apps. Each part is an encrypted object with its own pin. Completing an upload
-- stores the list of its parts as a content, and moves the parts from the upload to that content.

CREATE TABLE directory.multipart_upload (
    space              integer          NOT NULL REFERENCES directory.space,
    upload             uuid             NOT NULL,
    bucket             text COLLATE "C" NOT NULL,
    key                text COLLATE "C" NOT NULL,
    media_type         text             NOT NULL,
    headers            jsonb            NOT NULL,
    metadata           jsonb            NOT NULL,
    tags               jsonb            NOT NULL,
    checksum_algorithm text,
    is_full_checksum   boolean          NOT NULL,
    created_at         timestamptz      NOT NULL,
    ends_at            timestamptz      NOT NULL,
    entity_tag         text,
    version_id         text,
    checksum           jsonb,
    credential         uuid,
    acl                text             NOT NULL DEFAULT 'private',
    lock_mode          text,
    retain_until       timestamptz,
    legal_hold         boolean,
    CHECK (num_nulls(entity_tag, version_id, checksum) IN (0, 3)),
    PRIMARY KEY (space, upload)
);

-- Find the uploads that have expired, the unfinished uploads of a space, and the space of a sync app's upload.
CREATE INDEX multipart_upload_by_end ON directory.multipart_upload (ends_at);
CREATE INDEX multipart_upload_unfinished ON directory.multipart_upload (space) WHERE entity_tag IS NULL;
CREATE INDEX multipart_upload_of_app ON directory.multipart_upload (upload) WHERE bucket = '';

COMMENT ON TABLE directory.multipart_upload IS
    'One row per multipart upload. That of S3 stays for a day after completion, so that a retry gets its answer';
COMMENT ON COLUMN directory.multipart_upload.space IS 'Space whose quota the parts count against';
COMMENT ON COLUMN directory.multipart_upload.upload IS
    'Random id; for a sync app, a hash of its credential and its name for it';
COMMENT ON COLUMN directory.multipart_upload.bucket IS 'Bucket of the object; empty: the upload of a sync app';
COMMENT ON COLUMN directory.multipart_upload.key IS 'Key of the object; for a sync app, the path of the file';
COMMENT ON COLUMN directory.multipart_upload.media_type IS 'Media type that the client gave';
COMMENT ON COLUMN directory.multipart_upload.headers IS 'HTTP headers that each download of the object repeats';
COMMENT ON COLUMN directory.multipart_upload.metadata IS 'Metadata that the client gave';
COMMENT ON COLUMN directory.multipart_upload.tags IS 'S3 tags that the client gave';
COMMENT ON COLUMN directory.multipart_upload.checksum_algorithm IS
    'Algorithm that the client chose, such as CRC32; null: none';
COMMENT ON COLUMN directory.multipart_upload.is_full_checksum IS
    'Whether the checksum of the object covers its bytes; false: it covers the checksums of the parts';
COMMENT ON COLUMN directory.multipart_upload.credential IS
    'Access key that started the upload, which may have been deleted since; a limited key sees only its own uploads';
COMMENT ON COLUMN directory.multipart_upload.acl IS 'Canned ACL that the client gave';
COMMENT ON COLUMN directory.multipart_upload.created_at IS 'When the upload was started';
COMMENT ON COLUMN directory.multipart_upload.ends_at IS 'When the upload is deleted; postponed by each part';
COMMENT ON COLUMN directory.multipart_upload.entity_tag IS 'ETag of the object; null: the upload is unfinished';
COMMENT ON COLUMN directory.multipart_upload.version_id IS
    'S3 version id of the object; null: the upload is unfinished';
COMMENT ON COLUMN directory.multipart_upload.checksum IS
    'Checksum of the object by its algorithm; null: the upload is unfinished';
COMMENT ON COLUMN directory.multipart_upload.lock_mode IS 'lock_mode that the client asked for; null: the default';
COMMENT ON COLUMN directory.multipart_upload.retain_until IS 'retain_until that the client asked for';
COMMENT ON COLUMN directory.multipart_upload.legal_hold IS 'legal_hold that the client asked for; null: none';

-- Deletions do not cascade, so no part can disappear without the release of its pin.
CREATE TABLE directory.part (
    space     integer     NOT NULL,
    pin       uuid        NOT NULL,
    upload    uuid,
    content   uuid,
    number    integer     NOT NULL CHECK (number BETWEEN 1 AND 10000),
    root      bytea       NOT NULL CHECK (octet_length(root) = 32),
    size      bigint      NOT NULL CHECK (size >= 0),
    aes_key   bytea       NOT NULL CHECK (octet_length(aes_key) = 32),
    deflated  boolean     NOT NULL,
    md5       bytea       NOT NULL CHECK (octet_length(md5) = 16),
    sha256    bytea       NOT NULL CHECK (octet_length(sha256) = 32),
    checksum  jsonb       NOT NULL,
    stored_at timestamptz NOT NULL,
    payer     text,
    part_name text,
    CHECK (num_nulls(upload, content) = 1),
    PRIMARY KEY (space, pin),
    UNIQUE (space, upload, number),
    UNIQUE (space, content, number),
    FOREIGN KEY (space, upload) REFERENCES directory.multipart_upload,
    FOREIGN KEY (space, content) REFERENCES directory.content ON UPDATE CASCADE
);

-- Finds out whether the directory still needs a pin.
CREATE INDEX part_by_pin ON directory.part (pin);

COMMENT ON TABLE directory.part IS
    'One row per part of an unfinished multipart upload, or of a content that was uploaded in parts';
COMMENT ON COLUMN directory.part.space IS 'Space of the upload or content';
COMMENT ON COLUMN directory.part.pin IS 'Pin of the chunks; released some days after this row was deleted';
COMMENT ON COLUMN directory.part.upload IS 'Unfinished upload that has the part; null: a content has it';
COMMENT ON COLUMN directory.part.content IS 'Content that has the part; null: the upload is unfinished';
COMMENT ON COLUMN directory.part.number IS 'Number that the client gave; it determines the order';
COMMENT ON COLUMN directory.part.root IS 'SHA-256 of the root chunk';
COMMENT ON COLUMN directory.part.size IS 'Size of the plain bytes';
COMMENT ON COLUMN directory.part.aes_key IS 'AES-256-CTR key of the chunks';
COMMENT ON COLUMN directory.part.deflated IS 'Whether the bytes were compressed before they were encrypted';
COMMENT ON COLUMN directory.part.md5 IS 'MD5 of the plain bytes: the ETag of the part';
COMMENT ON COLUMN directory.part.sha256 IS 'SHA-256 of the plain bytes';
COMMENT ON COLUMN directory.part.checksum IS 'Checksums of the plain bytes, by their algorithms';
COMMENT ON COLUMN directory.part.payer IS
    'The account that stored the part, for pending_release if the part never becomes a file';
COMMENT ON COLUMN directory.part.stored_at IS 'When the bytes were stored';
COMMENT ON COLUMN directory.part.part_name IS
    'Name that a sync app gave to the part of an unfinished upload; else null';
