-- A pin is a random id that stands for one stored object. Its rows keep the chunks of the object on this node until
-- the pin is released. They have no expiry, and nothing renews them.

-- The foreign key makes it impossible to delete a chunk that has a pin. By default, autovacuum waits until a fifth of
-- a table is dead rows, which is too late for millions of rows.
CREATE TABLE apidrive.pin (
    pin   uuid NOT NULL,
    chunk uuid NOT NULL REFERENCES apidrive.chunk,
    PRIMARY KEY (pin, chunk)
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_insert_scale_factor = 0.05,
        autovacuum_analyze_scale_factor = 0.02, autovacuum_vacuum_cost_limit = 1000);

-- Finds the other pins of a chunk when one of them is released.
CREATE INDEX pin_by_chunk ON apidrive.pin (chunk);

COMMENT ON TABLE apidrive.pin IS
    'One row per pin and chunk: the chunk is kept for the file or object that has the pin';
COMMENT ON COLUMN apidrive.pin.pin IS
    'Id of a stored file or object; its first 8 bytes match the id of its owner, the directory that may release it';
COMMENT ON COLUMN apidrive.pin.chunk IS 'Id of the chunk';

-- A release is final. Rows are deleted after 60 days: until then the node refuses chunks that arrive late.
CREATE TABLE apidrive.released_pin (
    pin         uuid        NOT NULL PRIMARY KEY,
    released_at timestamptz NOT NULL,
    search_at   timestamptz NOT NULL,
    is_settled  boolean     NOT NULL DEFAULT false
);

-- Finds the pins whose chunks are to be deleted next.
CREATE INDEX released_pin_by_search ON apidrive.released_pin (search_at) WHERE NOT is_settled;

-- Finds the pins that the node no longer has to remember.
CREATE INDEX released_pin_by_age ON apidrive.released_pin (released_at) WHERE is_settled;

COMMENT ON TABLE apidrive.released_pin IS
    'One row per released pin: this node deletes its rows and accepts no new ones';
COMMENT ON COLUMN apidrive.released_pin.pin IS 'Id of the pin';
COMMENT ON COLUMN apidrive.released_pin.released_at IS 'When this node learned of the release';
COMMENT ON COLUMN apidrive.released_pin.search_at IS 'When this node next searches for rows of the pin';
COMMENT ON COLUMN apidrive.released_pin.is_settled IS
    'Whether the search has ended: no transaction that began before the release can add a row';

-- A directory that was restored may need bytes again that it had released before. It then has a higher epoch.
CREATE TABLE apidrive.directory_epoch (
    directory uuid   NOT NULL PRIMARY KEY,
    epoch     bigint NOT NULL CHECK (epoch > 0)
);

COMMENT ON TABLE apidrive.directory_epoch IS 'One row per directory whose signature this node has verified';
COMMENT ON COLUMN apidrive.directory_epoch.directory IS 'Id of the directory';
COMMENT ON COLUMN apidrive.directory_epoch.epoch IS 'Highest epoch in its signatures; the node refuses lower ones';

-- In an open network, any node can store chunks and leave forever. So a node there deletes the chunks of an owner that
-- has not answered for 60 days; in a closed network it keeps them.
CREATE TABLE apidrive.unreachable_owner (
    owner uuid        NOT NULL PRIMARY KEY,
    since timestamptz NOT NULL
);

COMMENT ON TABLE apidrive.unreachable_owner IS
    'One row per unreachable directory that owns pins on chunks stored here';
COMMENT ON COLUMN apidrive.unreachable_owner.owner IS
    'The first 8 bytes of the directory''s id, followed by zeros';
COMMENT ON COLUMN apidrive.unreachable_owner.since IS 'Running time at which it first failed to answer';

CREATE AGGREGATE apidrive.bit_xor(bigint) (SFUNC = int8xor, STYPE = bigint, COMBINEFUNC = int8xor, PARALLEL = SAFE);

COMMENT ON AGGREGATE apidrive.bit_xor(bigint) IS 'The bit_xor of PostgreSQL 14, which 13 lacks; for checksums';
