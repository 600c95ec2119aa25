-- The settings of buckets that only S3 reads.

CREATE TABLE directory.bucket_setting (
    space integer NOT NULL,
    entry bigint  NOT NULL,
    name  text    NOT NULL,
    value text    NOT NULL,
    PRIMARY KEY (space, entry, name),
    FOREIGN KEY (space, entry) REFERENCES directory.entry (space, entry) ON DELETE CASCADE
);

COMMENT ON TABLE directory.bucket_setting IS 'One row per setting of a bucket that only S3 reads';
COMMENT ON COLUMN directory.bucket_setting.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.bucket_setting.entry IS 'Number of the folder that is the bucket';
COMMENT ON COLUMN directory.bucket_setting.name IS 'The setting, such as LOCATION or TAGS';
COMMENT ON COLUMN directory.bucket_setting.value IS 'The name of a region, or an XML document of S3';
