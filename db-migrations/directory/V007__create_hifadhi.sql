-- The other instances of a Hifadhi shard. Hifadhi's files, signatures and grants are entries and shares of a space.

CREATE TABLE directory.hifadhi_instance (
    name       text COLLATE "C" NOT NULL PRIMARY KEY,
    address    text             NOT NULL,
    figures    json             NOT NULL,
    checked_at timestamptz      NOT NULL DEFAULT now(),
    healthy_at timestamptz      NOT NULL DEFAULT now()
);

COMMENT ON TABLE directory.hifadhi_instance IS
    'One row per instance that has registered here, or that the gossip instance has listed';
COMMENT ON COLUMN directory.hifadhi_instance.name IS 'Name of the instance: the part of a query string before the @';
COMMENT ON COLUMN directory.hifadhi_instance.address IS 'Host, and optionally scheme, port and path';
COMMENT ON COLUMN directory.hifadhi_instance.figures IS 'Capacity, number of files and uptime, as last reported';
COMMENT ON COLUMN directory.hifadhi_instance.checked_at IS 'Time of the last health check or registration';
COMMENT ON COLUMN directory.hifadhi_instance.healthy_at IS
    'Time of the last successful check or registration; the row is deleted 30 days later';
