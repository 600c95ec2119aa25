ALTER TABLE directory.origin ADD COLUMN token_holder uuid;

COMMENT ON COLUMN directory.origin.token_holder IS
    'The account that has received the secret of a token or link; null if that is unknown, or after a review';
