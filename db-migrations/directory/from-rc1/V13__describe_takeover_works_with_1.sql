COMMENT ON TABLE directory.exposure IS 'One row per way in which an administrator could have signed in as an account';
COMMENT ON COLUMN directory.exposure.sponsor IS
    'Name of the administrator, or of one of their sponsors; for the server "reset", after the words "reset by"';
COMMENT ON COLUMN directory.exposure.server IS
    'The server that they named, as in provider; empty: they made a link; "unlink": they removed one; '
    '"password link": they could set the password of a linked account; "reset": of any existing account';
