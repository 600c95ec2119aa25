-- The rate limit on stored chunks (APIDRIVE_RATE_CHUNKS).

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
