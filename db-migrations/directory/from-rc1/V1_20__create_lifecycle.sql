-- The lifecycle rules of S3 buckets. They stay with their folder, and apply only while it is at the top of its space.
CREATE TABLE directory.lifecycle (
    space        integer          NOT NULL,
    bucket       bigint           NOT NULL,
    id           uuid             NOT NULL UNIQUE,
    is_suspended boolean          NOT NULL DEFAULT false,
    day          timestamptz      NOT NULL,
    after_key    text COLLATE "C" NOT NULL DEFAULT '',
    waits_until  timestamptz      NOT NULL,
    PRIMARY KEY (space, bucket),
    FOREIGN KEY (space, bucket) REFERENCES directory.entry (space, entry) ON DELETE CASCADE
);

-- Finds the buckets whose scan is due.
CREATE INDEX lifecycle_by_day ON directory.lifecycle (day);

COMMENT ON TABLE directory.lifecycle IS 'One row per S3 bucket with lifecycle rules: how far they have been applied';
COMMENT ON COLUMN directory.lifecycle.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.lifecycle.bucket IS 'Number of the bucket''s folder';
COMMENT ON COLUMN directory.lifecycle.id IS 'Random id of this set of rules; other rules get a new row';
COMMENT ON COLUMN directory.lifecycle.is_suspended IS 'Whether the rules wait for a review, and do not apply';
COMMENT ON COLUMN directory.lifecycle.day IS
    'A midnight in UTC; the running or next scan deletes what had expired by then';
COMMENT ON COLUMN directory.lifecycle.after_key IS 'The scan continues after this key; empty: it has not begun';
COMMENT ON COLUMN directory.lifecycle.waits_until IS 'Earliest time of the next step of the scan';

CREATE TABLE directory.lifecycle_rule (
    space           integer     NOT NULL,
    bucket          bigint      NOT NULL,
    number          integer     NOT NULL,
    id              text        NOT NULL,
    is_enabled      boolean     NOT NULL,
    prefix          text,
    is_bare_prefix  boolean     NOT NULL,
    tags            jsonb       NOT NULL,
    larger_than     bigint      CHECK (larger_than >= 0),
    smaller_than    bigint      CHECK (smaller_than > 0),
    days            integer     CHECK (days > 0),
    date            timestamptz CHECK (date IS NULL OR days IS NULL),
    removes_markers boolean,
    noncurrent_days integer     CHECK (noncurrent_days > 0),
    kept_versions   integer     CHECK (kept_versions > 0),
    upload_days     integer     CHECK (upload_days > 0),
    PRIMARY KEY (space, bucket, number),
    FOREIGN KEY (space, bucket) REFERENCES directory.lifecycle ON DELETE CASCADE
);

COMMENT ON TABLE directory.lifecycle_rule IS 'One row per lifecycle rule of an S3 bucket';
COMMENT ON COLUMN directory.lifecycle_rule.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.lifecycle_rule.bucket IS 'Number of the bucket''s folder';
COMMENT ON COLUMN directory.lifecycle_rule.number IS 'Position among the rules of the bucket, from 0';
COMMENT ON COLUMN directory.lifecycle_rule.id IS 'Name of the rule';
COMMENT ON COLUMN directory.lifecycle_rule.is_enabled IS 'Whether the rule applies';
COMMENT ON COLUMN directory.lifecycle_rule.prefix IS 'The rule applies to the keys that begin with this; null: to all';
COMMENT ON COLUMN directory.lifecycle_rule.is_bare_prefix IS 'Whether the client sent the prefix outside a filter';
COMMENT ON COLUMN directory.lifecycle_rule.tags IS 'S3 tags that a version must have: names and values';
COMMENT ON COLUMN directory.lifecycle_rule.larger_than IS 'A version must have more bytes than this; null: any size';
COMMENT ON COLUMN directory.lifecycle_rule.smaller_than IS 'A version must have fewer bytes than this; null: any size';
COMMENT ON COLUMN directory.lifecycle_rule.days IS 'Age at which a current version expires; null: none';
COMMENT ON COLUMN directory.lifecycle_rule.date IS 'When all current versions expire; null: never';
COMMENT ON COLUMN directory.lifecycle_rule.removes_markers IS
    'Whether a delete marker that hides no version expires at once; null: not sent, so it does not';
COMMENT ON COLUMN directory.lifecycle_rule.noncurrent_days IS
    'Days after which a replaced version expires; null: only kept_versions decides';
COMMENT ON COLUMN directory.lifecycle_rule.kept_versions IS
    'How many of the newest replaced versions of a key do not expire; null: only noncurrent_days decides';
COMMENT ON COLUMN directory.lifecycle_rule.upload_days IS 'Age at which an unfinished upload ends; null: none';
