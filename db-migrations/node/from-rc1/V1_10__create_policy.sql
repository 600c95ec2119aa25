-- Chunks are served without the directory, so a node remembers who may store and read them.

CREATE TABLE apidrive.known_policy (
    only_one boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    policy   jsonb   NOT NULL
);

COMMENT ON TABLE apidrive.known_policy IS 'At most one row: the last policy of the drive that this node has learned';
COMMENT ON COLUMN apidrive.known_policy.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN apidrive.known_policy.policy IS 'The policy, in the form of /api/admin/policy';
