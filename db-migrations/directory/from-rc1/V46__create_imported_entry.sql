-- An import from Nextcloud remembers which files and folders it has brought, so that its next run brings only changes.

CREATE TABLE directory.imported_entry (
    space    integer NOT NULL,
    entry    bigint  NOT NULL,
    instance text    NOT NULL,
    file_id  bigint  NOT NULL,
    place    text    NOT NULL,
    state    text,
    version  integer,
    mtime    numeric,
    PRIMARY KEY (entry, space),
    FOREIGN KEY (space, entry) REFERENCES directory.entry (space, entry) ON DELETE CASCADE
);

COMMENT ON TABLE directory.imported_entry IS 'One row per file or folder that an import has brought from Nextcloud';
COMMENT ON COLUMN directory.imported_entry.space IS 'Space of the entry';
COMMENT ON COLUMN directory.imported_entry.entry IS 'The file or folder';
COMMENT ON COLUMN directory.imported_entry.instance IS 'The instanceid of the Nextcloud';
COMMENT ON COLUMN directory.imported_entry.file_id IS 'Id of the file or folder in Nextcloud';
COMMENT ON COLUMN directory.imported_entry.place IS 'Its folder and name in Nextcloud at the last run';
COMMENT ON COLUMN directory.imported_entry.state IS 'Changes with the bytes of the file in Nextcloud; null: a folder';
COMMENT ON COLUMN directory.imported_entry.version IS 'Last version that the import has written; null: a folder';
COMMENT ON COLUMN directory.imported_entry.mtime IS 'Date of that version, in seconds since 1970';
