-- Files keep their number of copies when the setting of their space changes, so the storage status needs the old ones.

ALTER TABLE apidrive.space ADD COLUMN earlier_copies integer[] NOT NULL DEFAULT '{}';

COMMENT ON COLUMN apidrive.space.earlier_copies IS
    'Earlier values of copies, which files in chunks may still have; a null element: the default';
