COMMENT ON COLUMN directory.provider.server_sponsors IS
    'Names of the account that named the server, and of its sponsors; empty if no account is known';
