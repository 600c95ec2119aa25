-- The transaction that deletes the last version of a file adds the row. The release is delayed so that the file's
-- chunks still exist if the database is restored from a recent backup.
CREATE TABLE directory.pending_release (
    pin    uuid        NOT NULL PRIMARY KEY,
    due_at timestamptz NOT NULL
);

-- Finds the pins that are to be released now.
CREATE INDEX pending_release_by_time ON directory.pending_release (due_at);

COMMENT ON TABLE directory.pending_release IS
    'One row per pin whose file or object was deleted on this node; its chunks stay until due_at';
COMMENT ON COLUMN directory.pending_release.pin IS 'Id of the pin';
COMMENT ON COLUMN directory.pending_release.due_at IS
    'When this node releases the pin, so that all nodes delete its chunks';

-- Other nodes ask this one about the pins that begin with its id. A pin is unknown if its upload is unfinished or was
-- interrupted by a crash, or if the database was restored from a backup that is older than the file.
CREATE TABLE directory.unknown_pin (
    pin   uuid        NOT NULL PRIMARY KEY,
    since timestamptz NOT NULL
);

COMMENT ON TABLE directory.unknown_pin IS
    'One row per pin that a node asked about and this node does not know; it is released after 30 days';
COMMENT ON COLUMN directory.unknown_pin.pin IS 'Id of the pin';
COMMENT ON COLUMN directory.unknown_pin.since IS 'Running time at which a node first asked about the pin';

CREATE TABLE directory.deletion_pause (
    pause   uuid        NOT NULL PRIMARY KEY,
    reason  text        NOT NULL CHECK (reason IN ('restore', 'backup')),
    ends_at timestamptz NOT NULL
);

COMMENT ON TABLE directory.deletion_pause IS
    'One row per pause of deletions: until the last one ends, no pin is released and no piece is deleted';
COMMENT ON COLUMN directory.deletion_pause.pause IS 'Id of the pause';
COMMENT ON COLUMN directory.deletion_pause.reason IS
    'restore: the directory was restored or adopted, and an administrator may end the pause; backup: one is running';
COMMENT ON COLUMN directory.deletion_pause.ends_at IS 'When the pause ends; a running backup keeps postponing this';
