-- The rate limit on stored chunks (APIDRIVE_RATE_CHUNKS), and the owners of single chunks.

CREATE TABLE apidrive.client_usage (
    period_start timestamptz NOT NULL,
    client       cidr        NOT NULL,
    chunks       bigint      NOT NULL,
    PRIMARY KEY (client, period_start)
);

-- Finds the periods that are over, to delete them.
CREATE INDEX client_usage_period ON apidrive.client_usage (period_start);

COMMENT ON TABLE apidrive.client_usage IS 'One row per client address and period of the rate limit';
COMMENT ON COLUMN apidrive.client_usage.period_start IS 'Start of the period';
COMMENT ON COLUMN apidrive.client_usage.client IS 'Address of the client; for IPv6 its /64 network';
COMMENT ON COLUMN apidrive.client_usage.chunks IS 'Chunks that the client stored in the period';

CREATE TABLE apidrive.client_limit (
    client cidr        NOT NULL PRIMARY KEY,
    chunks bigint      CHECK (chunks >= 0),
    set_at timestamptz NOT NULL DEFAULT now()
);

COMMENT ON TABLE apidrive.client_limit IS
    'One row per client address with its own rate limit, set by an administrator';
COMMENT ON COLUMN apidrive.client_limit.client IS 'Address of the client; for IPv6 its /64 network';
COMMENT ON COLUMN apidrive.client_limit.chunks IS 'Chunks that the client may store in a period; null: no limit';
COMMENT ON COLUMN apidrive.client_limit.set_at IS 'When an administrator set the limit';

-- Each copy of a chunk has these rows, so a node decides alone whether an owner was the only one.
CREATE TABLE apidrive.lease_owner (
    chunk uuid             NOT NULL REFERENCES apidrive.chunk ON DELETE CASCADE,
    owner text COLLATE "C" NOT NULL,
    PRIMARY KEY (chunk, owner)
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_analyze_scale_factor = 0.02);

COMMENT ON TABLE apidrive.lease_owner IS 'One row per chunk and client that stored it with a lease';
COMMENT ON COLUMN apidrive.lease_owner.chunk IS 'Id of the chunk';
COMMENT ON COLUMN apidrive.lease_owner.owner IS 'The slot counts against this account ID, address CIDR, or operator';
