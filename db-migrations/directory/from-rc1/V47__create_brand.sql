-- A drive shows the name, logo and colour of its firm.

CREATE TABLE directory.brand (
    only_one       boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    version        uuid    NOT NULL DEFAULT gen_random_uuid(),
    name           text,
    colour         text    CHECK (colour ~ '^#[0-9a-f]{6}$'),
    legal_notice   text    CHECK (legal_notice ~ '^https?://'),
    privacy_policy text    CHECK (privacy_policy ~ '^https?://'),
    logo           bytea,
    icon           bytea
);

COMMENT ON TABLE directory.brand IS 'One row: how pages, e-mails and apps present the drive';
COMMENT ON COLUMN directory.brand.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN directory.brand.version IS 'New with each change; a node reads the row only if it knows another';
COMMENT ON COLUMN directory.brand.name IS 'Name of the drive; null: API Drive';
COMMENT ON COLUMN directory.brand.colour IS 'Colour of links and buttons, as #rrggbb; null: the default';
COMMENT ON COLUMN directory.brand.legal_notice IS 'URL of the legal notice; null: none';
COMMENT ON COLUMN directory.brand.privacy_policy IS 'URL of the privacy policy; null: none';
COMMENT ON COLUMN directory.brand.logo IS 'PNG of any shape; null: the default';
COMMENT ON COLUMN directory.brand.icon IS 'Square PNG for the home screen of a phone; null: the default';

INSERT INTO directory.brand DEFAULT VALUES;
