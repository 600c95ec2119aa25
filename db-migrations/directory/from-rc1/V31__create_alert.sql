-- Alerts about an actor that overwrites or deletes many files. An actor is a credential, a session or a link.

ALTER TABLE directory.credential ADD COLUMN is_muted boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN directory.credential.is_muted IS 'Whether alerts are turned off for this credential';

CREATE TABLE directory.alert_queue (
    number bigint  NOT NULL GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    space  integer NOT NULL,
    head   bigint  NOT NULL,
    size   integer NOT NULL
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 1000);

COMMENT ON TABLE directory.alert_queue IS 'One row per folded batch of the log that is not yet checked for alerts';
COMMENT ON COLUMN directory.alert_queue.number IS 'Order in the queue';
COMMENT ON COLUMN directory.alert_queue.space IS 'Space of the changes';
COMMENT ON COLUMN directory.alert_queue.head IS 'Position in the log of the last change before the batch';
COMMENT ON COLUMN directory.alert_queue.size IS 'Number of changes in the batch';

CREATE TABLE directory.alert_file (
    actor uuid        NOT NULL,
    entry bigint      NOT NULL,
    space integer     NOT NULL,
    at    timestamptz NOT NULL,
    PRIMARY KEY (actor, entry)
);

-- Finds the rows that have expired.
CREATE INDEX alert_file_by_time ON directory.alert_file (at);

COMMENT ON TABLE directory.alert_file IS 'One row per file that counts towards an alert; kept for about an hour';
COMMENT ON COLUMN directory.alert_file.actor IS 'Id of the credential, session or link';
COMMENT ON COLUMN directory.alert_file.entry IS 'Number of the file, which may have been deleted';
COMMENT ON COLUMN directory.alert_file.space IS 'Space of the file';
COMMENT ON COLUMN directory.alert_file.at IS 'When the actor last overwrote or deleted it, by the clock of a node';

CREATE TABLE directory.alert (
    id           uuid        NOT NULL PRIMARY KEY DEFAULT gen_random_uuid(),
    actor        uuid        NOT NULL,
    kind         text        NOT NULL CHECK (kind IN ('device', 'key', 'browser', 'link', 'ended')),
    name         text,
    owner        uuid        REFERENCES directory.account ON DELETE SET NULL,
    since        timestamptz NOT NULL,
    at           timestamptz NOT NULL,
    is_dismissed boolean     NOT NULL DEFAULT false
);

-- Find the last alert of an actor, and the newest and the expired alerts.
CREATE INDEX alert_by_actor ON directory.alert (actor, at);
CREATE INDEX alert_by_time ON directory.alert (at);

COMMENT ON TABLE directory.alert IS 'One row per alert: at most one a day for each actor, kept for 14 days';
COMMENT ON COLUMN directory.alert.id IS 'Random id';
COMMENT ON COLUMN directory.alert.actor IS 'Id of the credential, session or link, which may have ended';
COMMENT ON COLUMN directory.alert.kind IS 'What the actor was; browser: any session; ended: gone before the alert';
COMMENT ON COLUMN directory.alert.name IS 'Name of the credential, or path of the link; null: none';
COMMENT ON COLUMN directory.alert.owner IS 'Account or group that owned the actor; null: none';
COMMENT ON COLUMN directory.alert.since IS 'Just before the first change of the burst, by the clock of a node';
COMMENT ON COLUMN directory.alert.at IS 'Time of the change that raised the alert, by the clock of a node';
COMMENT ON COLUMN directory.alert.is_dismissed IS 'Whether an administrator has taken it off the overview';

CREATE TABLE directory.alert_reader (
    alert        uuid    NOT NULL REFERENCES directory.alert ON DELETE CASCADE,
    account      uuid    NOT NULL REFERENCES directory.account ON DELETE CASCADE,
    is_mailed    boolean NOT NULL DEFAULT false,
    is_dismissed boolean NOT NULL DEFAULT false,
    PRIMARY KEY (alert, account)
);

-- Lists the alerts of a person.
CREATE INDEX alert_reader_by_account ON directory.alert_reader (account);

COMMENT ON TABLE directory.alert_reader IS 'One row per alert and person who gets it';
COMMENT ON COLUMN directory.alert_reader.alert IS 'The alert';
COMMENT ON COLUMN directory.alert_reader.account IS 'The owner of the actor, or a manager of a space that it changed';
COMMENT ON COLUMN directory.alert_reader.is_mailed IS 'Whether a node has begun to send the e-mail';
COMMENT ON COLUMN directory.alert_reader.is_dismissed IS 'Whether the person has taken the alert off the news';
