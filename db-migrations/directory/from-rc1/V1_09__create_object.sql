CREATE TABLE directory.object_pin (
    pin       uuid        NOT NULL PRIMARY KEY,
    root      uuid        NOT NULL,
    size      bigint      NOT NULL DEFAULT 0,
    uploader  text        NOT NULL,
    stored_at timestamptz NOT NULL,
    ends_at   timestamptz,
    encrypted boolean     NOT NULL DEFAULT false,
    owner     text COLLATE "C"
);

-- Finds the pins of an object that a client deletes.
CREATE INDEX object_pin_by_root ON directory.object_pin (root);

-- Finds the objects whose lifetime has ended.
CREATE INDEX object_pin_by_end ON directory.object_pin (ends_at) WHERE ends_at IS NOT NULL;

COMMENT ON TABLE directory.object_pin IS 'One row per object that a client stored without a path';
COMMENT ON COLUMN directory.object_pin.pin IS 'Pin of the chunks, which are kept as long as this row exists';
COMMENT ON COLUMN directory.object_pin.root IS 'Id of the root chunk';
COMMENT ON COLUMN directory.object_pin.size IS 'Size in bytes, plus those that its upload has discarded';
COMMENT ON COLUMN directory.object_pin.uploader IS
    'SHA-256 of the root and the uploader''s account or secret; needed to delete it. All zeros: an object of the node';
COMMENT ON COLUMN directory.object_pin.stored_at IS 'When the object was stored';
COMMENT ON COLUMN directory.object_pin.ends_at IS
    'When the node deletes the object; null: it stays until a client deletes it';
COMMENT ON COLUMN directory.object_pin.encrypted IS 'Whether the object is the ciphertext of a private upload';
COMMENT ON COLUMN directory.object_pin.owner IS
    'The row counts against this account ID, address CIDR, or the operator; null: against its space only';

-- A request that writes to an upload claims it by setting the column writer: a row lock would hold a database
-- connection for as long as the client sends.
CREATE TABLE directory.upload (
    id         bytea       NOT NULL PRIMARY KEY CHECK (octet_length(id) = 32),
    length     bigint      CHECK (length >= received),
    received   bigint      NOT NULL DEFAULT 0,
    discarded  bigint      NOT NULL DEFAULT 0,
    metadata   text        NOT NULL,
    media_type text        NOT NULL,
    file_name  text,
    copies     smallint    NOT NULL CHECK (copies BETWEEN 1 AND 8),
    ack        smallint    NOT NULL CHECK (ack BETWEEN 1 AND 8),
    tree       bytea       NOT NULL,
    tail       bytea       NOT NULL CHECK (octet_length(tail) < 65536),
    root       uuid,
    key_hash   bytea       CHECK (octet_length(key_hash) = 32),
    sha256     bytea       CHECK (octet_length(sha256) = 32),
    md5        bytea       CHECK (octet_length(md5) = 16),
    pin        uuid,
    uploader   text        NOT NULL,
    is_local   boolean     NOT NULL DEFAULT false,
    writer     uuid,
    created_at timestamptz NOT NULL,
    expires_at timestamptz NOT NULL,
    owner      text COLLATE "C"
);

-- Finds the uploads that have expired.
CREATE INDEX upload_by_expiry ON directory.upload (expires_at);

-- Finds the private upload that a client saves as a file.
CREATE INDEX private_upload_by_root ON directory.upload (root) WHERE key_hash IS NOT NULL;

-- Finds out whether a pin is in use.
CREATE INDEX upload_by_pin ON directory.upload (pin);

COMMENT ON TABLE directory.upload IS 'One row per resumable upload';
COMMENT ON COLUMN directory.upload.id IS 'SHA-256 of the secret in the URL of the upload';
COMMENT ON COLUMN directory.upload.length IS 'Size of the object in bytes; null: the client has not sent it yet';
COMMENT ON COLUMN directory.upload.received IS 'Bytes received and durable, in chunks and in tail';
COMMENT ON COLUMN directory.upload.discarded IS 'Bytes of the chunks that failed requests stored; they have the pin';
COMMENT ON COLUMN directory.upload.metadata IS 'The Upload-Metadata header of the client';
COMMENT ON COLUMN directory.upload.media_type IS 'Media type that the client gave';
COMMENT ON COLUMN directory.upload.file_name IS 'File name that the client gave; null: none';
COMMENT ON COLUMN directory.upload.copies IS 'Copies that the network should have';
COMMENT ON COLUMN directory.upload.ack IS 'Copies of a chunk that must be durable before it counts as received';
COMMENT ON COLUMN directory.upload.tree IS 'The unfinished tree of the chunks received so far';
COMMENT ON COLUMN directory.upload.tail IS 'Bytes received after the last full chunk';
COMMENT ON COLUMN directory.upload.root IS 'Id of the root chunk of the object; null: the upload is not complete';
COMMENT ON COLUMN directory.upload.key_hash IS 'SHA-256 of the key of a complete private upload; otherwise null';
COMMENT ON COLUMN directory.upload.sha256 IS 'SHA-256 of the plain bytes of a complete private upload';
COMMENT ON COLUMN directory.upload.md5 IS 'MD5 of the plain bytes of a complete private upload';
COMMENT ON COLUMN directory.upload.pin IS 'Pin of the chunks; null: the upload is complete';
COMMENT ON COLUMN directory.upload.uploader IS
    'Account or secret of the uploader, written like the subject of a right';
COMMENT ON COLUMN directory.upload.is_local IS 'Whether the client came from loopback, without a proxy';
COMMENT ON COLUMN directory.upload.writer IS 'Random id of the request that writes to the upload; null: none';
COMMENT ON COLUMN directory.upload.created_at IS 'When the upload was created';
COMMENT ON COLUMN directory.upload.expires_at IS 'When the upload is deleted; postponed whenever more bytes arrive';
COMMENT ON COLUMN directory.upload.owner IS
    'The row counts against this account ID, address CIDR, or the operator; null: against its space only';
