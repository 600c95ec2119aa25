-- Two indexes began with the space. For a space in which its statistics knew no shares, PostgreSQL rated both the
-- same, and could read all shares of the space to find one. Moving or deleting thousands then took minutes.
ALTER TABLE directory.origin DROP CONSTRAINT origin_space_share_fkey;
ALTER TABLE directory.share DROP CONSTRAINT share_space_id_key, ADD UNIQUE (id, space);
ALTER TABLE directory.origin ADD FOREIGN KEY (space, share) REFERENCES directory.share (space, id) ON DELETE CASCADE;
DROP INDEX directory.share_by_id;
