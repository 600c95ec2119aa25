-- Who read what. No foreign key leads from the table: a row outlasts its file, account, credential and link.

ALTER TABLE directory.policy ADD read_log_days integer NOT NULL DEFAULT 90 CHECK (read_log_days >= 0);

COMMENT ON COLUMN directory.policy.read_log_days IS 'How long the rows of file_read are kept; 0: reads are not logged';

CREATE TABLE directory.file_read (
    read_at         timestamptz NOT NULL,
    number          bigint      NOT NULL GENERATED ALWAYS AS IDENTITY,
    entry           bigint      NOT NULL,
    space           integer     NOT NULL,
    account         uuid,
    credential      uuid,
    link            uuid,
    client          cidr        NOT NULL,
    actor           text        NOT NULL,
    credential_name text,
    path            text        NOT NULL,
    PRIMARY KEY (read_at, number)
) WITH (autovacuum_vacuum_scale_factor = 0.02);

-- Admits one row for each file, reader and hour, whichever node writes it, and finds the reads of a file.
CREATE UNIQUE INDEX file_read_once ON directory.file_read
    (entry, date_trunc('hour', read_at AT TIME ZONE 'UTC'), space, COALESCE(credential::text, actor), client);
-- Find the reads of an account, a credential and a link.
CREATE INDEX file_read_by_account ON directory.file_read (account, read_at, number) WHERE account IS NOT NULL;
CREATE INDEX file_read_by_credential ON directory.file_read (credential, read_at, number) WHERE credential IS NOT NULL;
CREATE INDEX file_read_by_link ON directory.file_read (link, read_at, number) WHERE link IS NOT NULL;
-- Lists the credentials with which an account has read, also those that have ended.
CREATE INDEX file_read_credentials ON directory.file_read (account, credential) WHERE credential IS NOT NULL;

COMMENT ON TABLE directory.file_read IS
    'One row per private file, reader, address and hour in which it was read; kept for policy.read_log_days';
COMMENT ON COLUMN directory.file_read.read_at IS 'Time of the first read in that hour, by the clock of a node';
COMMENT ON COLUMN directory.file_read.number IS 'Number of the row, in the order of inserting';
COMMENT ON COLUMN directory.file_read.entry IS 'Number of the file';
COMMENT ON COLUMN directory.file_read.space IS 'Space that contained the file';
COMMENT ON COLUMN directory.file_read.account IS 'Account that read; null: a link, a token of the drive, or everybody';
COMMENT ON COLUMN directory.file_read.credential IS 'Credential or session with which it read; null: none';
COMMENT ON COLUMN directory.file_read.link IS 'Id of the link through which the file was read; null: none';
COMMENT ON COLUMN directory.file_read.client IS 'Address of the client; for IPv6 its /64 network';
COMMENT ON COLUMN directory.file_read.actor IS 'Name of the account or token then; link and its id; or everybody';
COMMENT ON COLUMN directory.file_read.credential_name IS 'Name of the credential then; for a session, the User-Agent';
COMMENT ON COLUMN directory.file_read.path IS 'Path below the space, by which the file was read';

CREATE VIEW apidrive_view.reads AS
SELECT read_at, space.name::text AS space, path, entry AS file_id,
       CASE WHEN file_read.account IS NOT NULL THEN COALESCE(account.name::text, actor) END AS account,
       credential AS credential_id, credential_name AS credential, link AS link_id, client AS address
  FROM directory.file_read
  LEFT JOIN directory.space ON space.space = file_read.space
  LEFT JOIN directory.account ON account.account = file_read.account;

COMMENT ON VIEW apidrive_view.reads IS 'One row per private file, reader, address and hour in which it was read';
COMMENT ON COLUMN apidrive_view.reads.read_at IS 'Time of the first read in that hour';
COMMENT ON COLUMN apidrive_view.reads.space IS 'Name of the space that contained the file; null: it was deleted';
COMMENT ON COLUMN apidrive_view.reads.path IS 'Path below the space at the time of the read';
COMMENT ON COLUMN apidrive_view.reads.file_id IS 'Id of the file, which stays the same when it is renamed or moved';
COMMENT ON COLUMN apidrive_view.reads.account IS 'Short name of the account; null: the reader had none';
COMMENT ON COLUMN apidrive_view.reads.credential_id IS 'Id of the device, key or session; null: none';
COMMENT ON COLUMN apidrive_view.reads.credential IS 'Its name at the time of the read; for a session, the User-Agent';
COMMENT ON COLUMN apidrive_view.reads.link_id IS 'Id of the link through which the file was read; null: none';
COMMENT ON COLUMN apidrive_view.reads.address IS 'Address of the client; for IPv6 its /64 network';
