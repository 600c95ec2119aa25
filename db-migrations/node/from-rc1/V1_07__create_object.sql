-- Objects: bytes that clients store without a path, and the bytes of files. An object consists of chunks; one of them
-- is its root.

-- The row is written with the copy of the root chunk, so each node that has the root can find the object by its
-- hashes, and knows its media type and file name.
CREATE TABLE apidrive.object (
    root       uuid   NOT NULL PRIMARY KEY REFERENCES apidrive.chunk ON DELETE CASCADE,
    size       bigint NOT NULL CHECK (size >= 0),
    sha1       bytea  NOT NULL CHECK (octet_length(sha1) = 20),
    sha256     bytea  NOT NULL CHECK (octet_length(sha256) = 32),
    sha512     bytea  NOT NULL CHECK (octet_length(sha512) = 64),
    media_type text   NOT NULL,
    file_name  text,
    encoding   text,
    uploader   text   NOT NULL DEFAULT ''
);

-- Find an object by the hash of its bytes.
CREATE INDEX object_by_sha1 ON apidrive.object (sha1);
CREATE INDEX object_by_sha256 ON apidrive.object (sha256);
CREATE INDEX object_by_sha512 ON apidrive.object (sha512);

COMMENT ON TABLE apidrive.object IS 'One row per object whose root chunk is on this node';
COMMENT ON COLUMN apidrive.object.root IS 'Id of the root chunk';
COMMENT ON COLUMN apidrive.object.size IS 'Size in bytes';
COMMENT ON COLUMN apidrive.object.sha1 IS 'SHA-1 of the bytes';
COMMENT ON COLUMN apidrive.object.sha256 IS 'SHA-256 of the bytes';
COMMENT ON COLUMN apidrive.object.sha512 IS 'SHA-512 of the bytes';
COMMENT ON COLUMN apidrive.object.media_type IS 'Media type that the first uploader gave, at its last upload';
COMMENT ON COLUMN apidrive.object.file_name IS 'File name that the same client gave; null: none';
COMMENT ON COLUMN apidrive.object.encoding IS
    'Content-Encoding of the first upload, unless a later one removed it; null: none';
COMMENT ON COLUMN apidrive.object.uploader IS
    'Hash of the root and the first uploader, which alone can change the label; empty: no client can';
