-- The time between two dumps follows from the size of the last, also after a restart and on another node.
ALTER TABLE directory.dump_status ADD size bigint NOT NULL DEFAULT 0, ADD checked_at timestamptz;

COMMENT ON COLUMN directory.dump_status.size IS 'Bytes of the last dump; 0: there is none yet';
COMMENT ON COLUMN directory.dump_status.checked_at IS
    'The last dump is known to have all changes up to this time; null: there is none yet';

-- Counts the pins that lack copies or are lost, without reading the others.
CREATE INDEX revived_pin_lacking ON directory.revived_pin (is_lost) WHERE lacks_copies;
