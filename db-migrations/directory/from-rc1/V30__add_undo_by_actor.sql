-- An undo is a rewind of only what one device, key, link or person has changed.

ALTER TABLE directory.change ADD COLUMN rewind uuid, ADD COLUMN undone uuid;

COMMENT ON COLUMN directory.change.rewind IS 'Id of the rewind that this row starts, or is a step of; null: none';
COMMENT ON COLUMN directory.change.undone IS
    'At the start of an undo, the id of the account, credential, session, link or rewind that it undoes';

ALTER TABLE directory.rewind ADD COLUMN undone uuid, ADD COLUMN seen_position bigint, ADD COLUMN seen_number bigint;

COMMENT ON COLUMN directory.rewind.undone IS
    'Id of the account, credential, session, link or rewind whose changes go back; null: those of all';
COMMENT ON COLUMN directory.rewind.seen_position IS 'For an undo, the last position of the log when it was planned';
COMMENT ON COLUMN directory.rewind.seen_number IS
    'For an undo, the last number among the rows that had no position then; 0: there was none';
