COMMENT ON COLUMN directory.exposure.server IS
    'The server that they named, as in provider; empty: they made a link; "unlink": they removed one; '
    '"password link": they could set a password';
