-- No whole index of these two tables begins with `space`, so checking a foreign key to `space` read all their rows
-- whenever an account was deleted. Each entry still refers to its parent, in the same space. The statement that deletes
-- a space also deletes its two entries without a parent, and its places.
ALTER TABLE directory.entry DROP CONSTRAINT entry_space_fkey;
ALTER TABLE directory.place DROP CONSTRAINT place_space_fkey;
