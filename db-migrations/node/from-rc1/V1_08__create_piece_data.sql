-- The pieces that this node stores. They are in the node's own database; directory.piece, in the directory, says what
-- they are part of.

-- A piece is stored in the TOAST table, whose rows autovacuum counts separately.
CREATE TABLE apidrive.piece_data (
    directory uuid    NOT NULL,
    key       uuid    NOT NULL,
    size      integer NOT NULL CHECK (size BETWEEN 1 AND 1048576),
    data      bytea   NOT NULL,
    PRIMARY KEY (directory, key)
) WITH (toast.autovacuum_vacuum_scale_factor = 0.02, toast.autovacuum_vacuum_cost_limit = 1000);

-- Pieces are encrypted, so PostgreSQL does not try to compress them.
ALTER TABLE apidrive.piece_data ALTER COLUMN data SET STORAGE EXTERNAL;

COMMENT ON TABLE apidrive.piece_data IS 'One row per piece on this node: its bytes';
COMMENT ON COLUMN apidrive.piece_data.directory IS 'Id of the node whose directory stored the piece';
COMMENT ON COLUMN apidrive.piece_data.key IS 'Random key that the directory chose';
COMMENT ON COLUMN apidrive.piece_data.size IS 'Size in bytes';
COMMENT ON COLUMN apidrive.piece_data.data IS 'The bytes of the piece';
