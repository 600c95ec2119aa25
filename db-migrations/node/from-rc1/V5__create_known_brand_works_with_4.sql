-- Pages are served without the directory, so a node remembers the name, logo and colour of the drive.

CREATE TABLE apidrive.known_brand (
    only_one boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    brand    jsonb   NOT NULL
);

COMMENT ON TABLE apidrive.known_brand IS 'At most one row: the last brand of the drive that this node has learned';
COMMENT ON COLUMN apidrive.known_brand.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN apidrive.known_brand.brand IS 'The brand, in the form of /api/admin/brand, and its version';
