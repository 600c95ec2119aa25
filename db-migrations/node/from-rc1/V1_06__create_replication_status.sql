-- The replication status: how many copies the network has, as far as this node knows. The node computes the placement
-- of chunks outside SQL, so it writes the results here, to all tables in one transaction.

CREATE TABLE apidrive.replication_status (
    only_one boolean     NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    at       timestamptz NOT NULL
);

COMMENT ON TABLE apidrive.replication_status IS 'At most one row: when the replication status was last computed';
COMMENT ON COLUMN apidrive.replication_status.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN apidrive.replication_status.at IS 'When the copies were counted';

CREATE TABLE apidrive.replication_status_copies (
    wanted smallint,
    known  smallint NOT NULL,
    chunks bigint   NOT NULL CHECK (chunks > 0)
);

COMMENT ON TABLE apidrive.replication_status_copies IS 'Number of chunks by wanted and known copies';
COMMENT ON COLUMN apidrive.replication_status_copies.wanted IS
    'Copies that the network should have; null: unknown, as this node has none';
COMMENT ON COLUMN apidrive.replication_status_copies.known IS 'Copies known on nodes that answer';
COMMENT ON COLUMN apidrive.replication_status_copies.chunks IS 'Number of chunks';

CREATE TABLE apidrive.replication_status_risk (
    server uuid   NOT NULL PRIMARY KEY,
    chunks bigint NOT NULL CHECK (chunks > 0)
);

COMMENT ON TABLE apidrive.replication_status_risk IS 'One row per node that has the only known copy of some chunks';
COMMENT ON COLUMN apidrive.replication_status_risk.server IS 'Id of the node';
COMMENT ON COLUMN apidrive.replication_status_risk.chunks IS 'Number of these chunks';

CREATE TABLE apidrive.replication_status_partitions (
    complete   smallint NOT NULL PRIMARY KEY,
    partitions integer  NOT NULL CHECK (partitions > 0),
    chunks     bigint   NOT NULL
);

COMMENT ON TABLE apidrive.replication_status_partitions IS
    'Number of partitions of the id space that this node replicates, by complete copies';
COMMENT ON COLUMN apidrive.replication_status_partitions.complete IS 'Copies of the partition known to be complete';
COMMENT ON COLUMN apidrive.replication_status_partitions.partitions IS 'Number of partitions';
COMMENT ON COLUMN apidrive.replication_status_partitions.chunks IS 'Chunks of these partitions on this node';

CREATE TABLE apidrive.replication_status_comparison (
    server    uuid        NOT NULL PRIMARY KEY,
    at        timestamptz NOT NULL,
    different integer     NOT NULL,
    error     text
);

COMMENT ON TABLE apidrive.replication_status_comparison IS
    'One row per peer that answers: the result of the last sync with it';
COMMENT ON COLUMN apidrive.replication_status_comparison.server IS 'Id of the peer';
COMMENT ON COLUMN apidrive.replication_status_comparison.at IS 'When the two nodes were compared';
COMMENT ON COLUMN apidrive.replication_status_comparison.different IS
    'Partitions of the id space in which the two nodes differed';
COMMENT ON COLUMN apidrive.replication_status_comparison.error IS 'Why the comparison failed; null: it succeeded';
