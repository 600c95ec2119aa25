-- Dumps of the directory. They are not chunks: only a directory can say which pins are still needed, but a dump must
-- outlast its directory, and a command must be able to read it while no node runs.

CREATE TABLE apidrive.directory_dump (
    sha256      bytea       NOT NULL PRIMARY KEY CHECK (octet_length(sha256) = 32),
    directory   uuid        NOT NULL,
    epoch       bigint      NOT NULL,
    dumped_at   timestamptz NOT NULL,
    size        bigint      NOT NULL,
    signed      bytea       NOT NULL,
    is_complete boolean     NOT NULL DEFAULT false
);

COMMENT ON TABLE apidrive.directory_dump IS 'One row per dump of the directory that this node knows of';
COMMENT ON COLUMN apidrive.directory_dump.sha256 IS 'SHA-256 of the encrypted dump; its first 12 digits are its id';
COMMENT ON COLUMN apidrive.directory_dump.directory IS 'Id of the directory';
COMMENT ON COLUMN apidrive.directory_dump.epoch IS 'Epoch of the directory';
COMMENT ON COLUMN apidrive.directory_dump.dumped_at IS 'When the dump began';
COMMENT ON COLUMN apidrive.directory_dump.size IS 'Bytes of the encrypted dump';
COMMENT ON COLUMN apidrive.directory_dump.signed IS
    'The description of the dump, signed by the directory; the columns before this one are copied from it';
COMMENT ON COLUMN apidrive.directory_dump.is_complete IS 'Whether this node has all bytes, and has verified them';

CREATE TABLE apidrive.directory_dump_part (
    sha256 bytea   NOT NULL REFERENCES apidrive.directory_dump ON DELETE CASCADE,
    number integer NOT NULL CHECK (number >= 0),
    data   bytea   NOT NULL CHECK (octet_length(data) <= 1048576),
    PRIMARY KEY (sha256, number)
);

-- Encrypted bytes do not compress.
ALTER TABLE apidrive.directory_dump_part ALTER COLUMN data SET STORAGE EXTERNAL;

COMMENT ON TABLE apidrive.directory_dump_part IS 'One row per MiB of the dumps of which this node has a copy';
COMMENT ON COLUMN apidrive.directory_dump_part.sha256 IS 'SHA-256 of the whole dump';
COMMENT ON COLUMN apidrive.directory_dump_part.number IS 'Position in the dump, from 0';
COMMENT ON COLUMN apidrive.directory_dump_part.data IS 'The bytes, which only the master key opens';
