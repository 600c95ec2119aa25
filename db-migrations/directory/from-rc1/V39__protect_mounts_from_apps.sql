-- A sync app takes a folder that has left the server for a new one of its computer, and uploads it. For a restricted
-- folder that would show its files to the whole group, so its former paths stay taken.

CREATE TABLE directory.former_mount_path (
    space   integer     NOT NULL REFERENCES directory.space ON DELETE CASCADE,
    target  bigint      NOT NULL,
    ends_at timestamptz NOT NULL,
    path    text        NOT NULL,
    PRIMARY KEY (space, ends_at, target)
);

COMMENT ON TABLE directory.former_mount_path IS
    'One row per path that a restricted folder has left; only a browser can create a folder there';
COMMENT ON COLUMN directory.former_mount_path.space IS 'Space of the group around the restricted folder';
COMMENT ON COLUMN directory.former_mount_path.target IS 'Top folder of the restricted folder';
COMMENT ON COLUMN directory.former_mount_path.ends_at IS 'When the path becomes free';
COMMENT ON COLUMN directory.former_mount_path.path IS 'The path, with a slash at its end';

-- The desktop app may delete a mount only if it knows all that is in it.

CREATE TABLE directory.listed_mount (
    credential uuid   NOT NULL REFERENCES directory.credential ON DELETE CASCADE,
    mount      bigint NOT NULL REFERENCES directory.mount ON DELETE CASCADE,
    tag        bigint NOT NULL,
    position   bigint NOT NULL,
    PRIMARY KEY (credential, mount)
);

-- Finds the rows to delete with their mount.
CREATE INDEX listed_mount_by_mount ON directory.listed_mount (mount);

COMMENT ON TABLE directory.listed_mount IS 'One row per desktop app and mount: what the app has last listed';
COMMENT ON COLUMN directory.listed_mount.credential IS 'App password of the app';
COMMENT ON COLUMN directory.listed_mount.mount IS 'A mount of the person who has the app';
COMMENT ON COLUMN directory.listed_mount.tag IS 'Tag of its folder, with the restricted folders in it';
COMMENT ON COLUMN directory.listed_mount.position IS 'Last position in the log of its space at that time';
