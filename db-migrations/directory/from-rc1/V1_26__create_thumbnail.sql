-- A cache: any row may be deleted at any time, and no dump has the table.
CREATE TABLE directory.thumbnail (
    space     integer     NOT NULL,
    content   uuid        NOT NULL,
    kind      text        NOT NULL,
    stored_at timestamptz NOT NULL,
    picture   bytea,
    failure   text,
    CHECK (num_nonnulls(picture, failure) = 1),
    PRIMARY KEY (content, space, kind),
    FOREIGN KEY (space, content) REFERENCES directory.content ON UPDATE CASCADE ON DELETE CASCADE
) WITH (toast_tuple_target = 256);

-- Pictures do not compress. Outside the rows, they also do not slow down the count of their bytes.
ALTER TABLE directory.thumbnail ALTER picture SET STORAGE EXTERNAL;

COMMENT ON TABLE directory.thumbnail IS 'One row per thumbnail of a content, or for the reason why it has none';
COMMENT ON COLUMN directory.thumbnail.space IS 'Space of the content';
COMMENT ON COLUMN directory.thumbnail.content IS 'Content that the thumbnail shows';
COMMENT ON COLUMN directory.thumbnail.kind IS
    'What was to be made: "picture 320" with its size in pixels; for a failure "any picture", or "text" and a format';
COMMENT ON COLUMN directory.thumbnail.stored_at IS 'When the row was written; the oldest rows are deleted first';
COMMENT ON COLUMN directory.thumbnail.picture IS
    'JPEG or PNG. For a private content: a salt, and the picture encrypted with a key derived from salt and aes_key';
COMMENT ON COLUMN directory.thumbnail.failure IS
    'Why the content has no thumbnail or text, as a sentence for a person';
