-- The mail server is set on the admin page.

CREATE TABLE directory.mail_server (
    only_one boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    url      text    NOT NULL,
    password text,
    sender   text    NOT NULL
);

COMMENT ON TABLE directory.mail_server IS 'At most one row: the mail server of the nodes whose settings name none';
COMMENT ON COLUMN directory.mail_server.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN directory.mail_server.url IS 'smtps://USER@HOST:PORT or smtp://USER@HOST:PORT; the user is optional';
COMMENT ON COLUMN directory.mail_server.password IS
    'Password of the user, encrypted with the master key (JWE, RFC 7516); null: there is no user';
COMMENT ON COLUMN directory.mail_server.sender IS 'Address from which e-mails are sent';
