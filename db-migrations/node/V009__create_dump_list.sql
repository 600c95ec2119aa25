CREATE TABLE apidrive.directory_dump (
    root      uuid        NOT NULL PRIMARY KEY,
    node      uuid        NOT NULL,
    epoch     bigint      NOT NULL,
    url       text        NOT NULL,
    stored_at timestamptz NOT NULL
);

COMMENT ON TABLE apidrive.directory_dump IS
    'One row per dump of a directory in the network: the last three of each server';
COMMENT ON COLUMN apidrive.directory_dump.root IS 'Root of the object that is the encrypted dump';
COMMENT ON COLUMN apidrive.directory_dump.node IS 'Id of the node that had the directory; a restore keeps the id';
COMMENT ON COLUMN apidrive.directory_dump.epoch IS 'Number of restores before this dump; the highest epoch wins';
COMMENT ON COLUMN apidrive.directory_dump.url IS 'URL of the server that had the directory';
COMMENT ON COLUMN apidrive.directory_dump.stored_at IS 'When that server made the dump';
