-- The size, count and tag of each folder. A trigger notes each entry that changes, so that no statement can forget
-- it, and a job folds these notes into the totals: writers wait for no counter.

CREATE TABLE directory.changed_entry (
    space integer NOT NULL,
    entry bigint  NOT NULL
) WITH (autovacuum_vacuum_scale_factor = 0.02);

CREATE INDEX changed_entry_by_space ON directory.changed_entry (space);

COMMENT ON TABLE directory.changed_entry IS 'One row per change of a row of entry that is not yet in the totals';
COMMENT ON COLUMN directory.changed_entry.space IS 'Space that contains the entry, or has contained it';
COMMENT ON COLUMN directory.changed_entry.entry IS 'Number of the entry, which may have been deleted';

-- The totals of a folder always include those of the rows that name it as their parent.
CREATE TABLE directory.total (
    space   integer NOT NULL,
    entry   bigint  NOT NULL,
    parent  bigint,
    bytes   bigint  NOT NULL,
    files   bigint  NOT NULL,
    entries bigint  NOT NULL,
    tag     bigint  NOT NULL,
    PRIMARY KEY (entry, space)
) WITH (fillfactor = 90);

COMMENT ON TABLE directory.total IS 'One row per file and folder, also in the trash: what was last counted for it';
COMMENT ON COLUMN directory.total.space IS 'Space that contains the entry';
COMMENT ON COLUMN directory.total.entry IS 'Number of the entry';
COMMENT ON COLUMN directory.total.parent IS 'Folder whose totals include this row; null: none';
COMMENT ON COLUMN directory.total.bytes IS 'Size of the current version of the file, or of all files below the folder';
COMMENT ON COLUMN directory.total.files IS '1 for a file with a name, or the number of such files below the folder';
COMMENT ON COLUMN directory.total.entries IS 'Number of files and folders below the entry';
COMMENT ON COLUMN directory.total.tag IS 'Random number that changes with the entry, and with anything below it';

CREATE FUNCTION directory.note_changed_entry() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF TG_OP <> 'DELETE' THEN
        INSERT INTO directory.changed_entry (space, entry) VALUES (NEW.space, NEW.entry);
    END IF;
    IF TG_OP = 'DELETE' OR OLD.space <> NEW.space THEN
        INSERT INTO directory.changed_entry (space, entry) VALUES (OLD.space, OLD.entry);
    END IF;
    RETURN NULL;
END
$$;

COMMENT ON FUNCTION directory.note_changed_entry() IS 'Adds the row of changed_entry for a row of entry';

CREATE TRIGGER note_change AFTER INSERT OR UPDATE OR DELETE ON directory.entry
    FOR EACH ROW EXECUTE FUNCTION directory.note_changed_entry();
