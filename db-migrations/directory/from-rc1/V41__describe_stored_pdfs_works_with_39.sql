COMMENT ON TABLE directory.thumbnail IS 'One row per thumbnail or PDF of a content, or for the reason why it has none';
COMMENT ON COLUMN directory.thumbnail.kind IS
    'What was to be made: "picture" and its pixels, "pdf" and its pages; for a failure also "any picture" or "text"';
COMMENT ON COLUMN directory.thumbnail.picture IS
    'JPEG, PNG or PDF. For a private content: a salt, and the bytes encrypted with a key derived from it and aes_key';
