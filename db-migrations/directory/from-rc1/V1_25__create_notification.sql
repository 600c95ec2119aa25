-- The news of a person are read from the shares and from the log of changes. This table only says how far they have
-- been told, so no request writes a row for each recipient.
CREATE TABLE directory.notification (
    account      uuid          NOT NULL PRIMARY KEY REFERENCES directory.account ON DELETE CASCADE,
    mails_shares boolean       NOT NULL DEFAULT true,
    mails_files  boolean       NOT NULL DEFAULT true,
    seen_until   timestamptz   NOT NULL DEFAULT 'epoch',
    mailed_until timestamptz   NOT NULL DEFAULT 'epoch',
    sent_at      timestamptz[] NOT NULL DEFAULT '{}'
);

COMMENT ON TABLE directory.notification IS 'At most one row per account: which news it has got, and wants by e-mail';
COMMENT ON COLUMN directory.notification.account IS 'Account of a person';
COMMENT ON COLUMN directory.notification.mails_shares IS 'Whether the person wants e-mail about new shares';
COMMENT ON COLUMN directory.notification.mails_files IS 'Whether the person wants e-mail about files that links add';
COMMENT ON COLUMN directory.notification.seen_until IS 'The person has seen the news up to this time on the page';
COMMENT ON COLUMN directory.notification.mailed_until IS 'No e-mail will be sent about news up to this time';
COMMENT ON COLUMN directory.notification.sent_at IS 'When the last six e-mails were sent, the newest first';

-- Finds the files that were added through a link.
CREATE INDEX change_by_link ON directory.change (actor, logged_at) WHERE actor LIKE 'link %' AND action = 'write';

CREATE TABLE directory.mail_status (
    only_one  boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    sent_at   timestamptz,
    failed_at timestamptz,
    recipient text,
    failure   text
);

COMMENT ON TABLE directory.mail_status IS 'At most one row: the last e-mail that any node sent, and the last failure';
COMMENT ON COLUMN directory.mail_status.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN directory.mail_status.sent_at IS 'When a mail server last accepted an e-mail; null: never';
COMMENT ON COLUMN directory.mail_status.failed_at IS 'When an e-mail last failed; null: never';
COMMENT ON COLUMN directory.mail_status.recipient IS 'Address of the e-mail that failed';
COMMENT ON COLUMN directory.mail_status.failure IS 'Why it failed';
