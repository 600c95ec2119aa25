CREATE TABLE directory.backup_plan (
    only_one    boolean     NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    maker       text        NOT NULL CHECK (maker IN ('schedule', 'command', 'dba')),
    location    text        NOT NULL,
    url         text        NOT NULL,
    region      text        NOT NULL,
    access_key  text        NOT NULL,
    secret_key  text        NOT NULL,
    node        uuid,
    time_of_day time        NOT NULL,
    time_zone   text        NOT NULL,
    daily       integer     NOT NULL,
    weekly      integer     NOT NULL,
    monthly     integer     NOT NULL
);

COMMENT ON TABLE directory.backup_plan IS 'At most one row: how the backups are made, as an administrator has chosen';
COMMENT ON COLUMN directory.backup_plan.only_one IS 'Allows only one row';
COMMENT ON COLUMN directory.backup_plan.maker IS 'What makes the backups';
COMMENT ON COLUMN directory.backup_plan.location IS 'A folder, or s3://BUCKET/FOLDER; empty if it is not known';
COMMENT ON COLUMN directory.backup_plan.url IS 'Address of the S3 server, or of the node that has the folder';
COMMENT ON COLUMN directory.backup_plan.region IS 'Region of the bucket; may be empty';
COMMENT ON COLUMN directory.backup_plan.access_key IS 'Access key for the bucket; empty for a folder';
COMMENT ON COLUMN directory.backup_plan.secret_key IS 'Its secret, encrypted with the master key';
COMMENT ON COLUMN directory.backup_plan.node IS 'Node that has the folder; null for a bucket';
COMMENT ON COLUMN directory.backup_plan.time_of_day IS 'When the daily backup begins';
COMMENT ON COLUMN directory.backup_plan.time_zone IS 'Zone of time_of_day, such as Europe/Berlin';
COMMENT ON COLUMN directory.backup_plan.daily IS 'Days of which all restore points are kept';
COMMENT ON COLUMN directory.backup_plan.weekly IS 'Weeks of which a restore point is kept';
COMMENT ON COLUMN directory.backup_plan.monthly IS 'Months of which a restore point is kept';

CREATE TABLE directory.backup_status (
    only_one      boolean     NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    good_point    integer,
    good_at       timestamptz,
    good_location text,
    failure       text,
    is_requested  boolean     NOT NULL DEFAULT false,
    run           uuid,
    started_at    timestamptz,
    alive_at      timestamptz,
    done_bytes    bigint      NOT NULL DEFAULT 0,
    total_bytes   bigint      NOT NULL DEFAULT 0,
    must_repeat   boolean     NOT NULL DEFAULT false,
    sampled_at    timestamptz,
    is_damaged    boolean     NOT NULL DEFAULT false,
    mailed_at     timestamptz
);

COMMENT ON TABLE directory.backup_status IS 'At most one row: the last backups and the running one. Not in dumps';
COMMENT ON COLUMN directory.backup_status.only_one IS 'Allows only one row';
COMMENT ON COLUMN directory.backup_status.good_point IS 'Number of the last complete restore point';
COMMENT ON COLUMN directory.backup_status.good_at IS 'Moment that this point shows';
COMMENT ON COLUMN directory.backup_status.good_location IS 'Folder or bucket that has this point';
COMMENT ON COLUMN directory.backup_status.failure IS 'Why the last backup was not good; null if it was';
COMMENT ON COLUMN directory.backup_status.is_requested IS 'Whether an administrator waits for a backup to begin';
COMMENT ON COLUMN directory.backup_status.run IS 'Id of the scheduled backup that runs, or whose node has died';
COMMENT ON COLUMN directory.backup_status.started_at IS 'When the last scheduled backup began';
COMMENT ON COLUMN directory.backup_status.alive_at IS 'When its node last reported on it';
COMMENT ON COLUMN directory.backup_status.done_bytes IS 'Bytes that it has';
COMMENT ON COLUMN directory.backup_status.total_bytes IS 'About how many bytes it needs';
COMMENT ON COLUMN directory.backup_status.must_repeat IS 'Whether it has failed, and is tried again';
COMMENT ON COLUMN directory.backup_status.sampled_at IS 'When a sample was last read back and found equal';
COMMENT ON COLUMN directory.backup_status.is_damaged IS
    'Whether the last sample differed, so that the next backup verifies every byte';
COMMENT ON COLUMN directory.backup_status.mailed_at IS 'When the administrators were told of the present trouble';

CREATE TABLE directory.file_restore (
    id          uuid        NOT NULL PRIMARY KEY,
    point       integer     NOT NULL,
    destination text        NOT NULL,
    started_at  timestamptz NOT NULL DEFAULT now(),
    alive_at    timestamptz NOT NULL DEFAULT now(),
    done_files  bigint      NOT NULL DEFAULT 0,
    done_bytes  bigint      NOT NULL DEFAULT 0,
    total_bytes bigint      NOT NULL DEFAULT 0,
    has_ended   boolean     NOT NULL DEFAULT false,
    failure     text
);

COMMENT ON TABLE directory.file_restore IS
    'One row per file or folder that was brought back from a backup lately. Not in dumps';
COMMENT ON COLUMN directory.file_restore.id IS 'Id of the restore';
COMMENT ON COLUMN directory.file_restore.point IS 'Number of the restore point';
COMMENT ON COLUMN directory.file_restore.destination IS 'Space and path that it writes';
COMMENT ON COLUMN directory.file_restore.started_at IS 'When it began';
COMMENT ON COLUMN directory.file_restore.alive_at IS 'When its node last reported on it';
COMMENT ON COLUMN directory.file_restore.done_files IS 'Files that are back';
COMMENT ON COLUMN directory.file_restore.done_bytes IS 'Bytes that it has read';
COMMENT ON COLUMN directory.file_restore.total_bytes IS 'Bytes of all its files';
COMMENT ON COLUMN directory.file_restore.has_ended IS 'Whether it has ended';
COMMENT ON COLUMN directory.file_restore.failure IS 'Why it has not brought back every file';
