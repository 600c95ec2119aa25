-- Apart from the credentials, so that a request to erase a device outlasts the lock or deletion of its account.

CREATE TABLE directory.device_wipe (
    id         uuid        NOT NULL PRIMARY KEY,
    account    uuid        REFERENCES directory.account ON DELETE SET NULL,
    name       text        NOT NULL,
    hash       text        NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now(),
    used_at    timestamptz
);

-- Answers an app that asks whether it must erase its files.
CREATE INDEX device_wipe_by_hash ON directory.device_wipe (hash);
-- Lists the devices of an account.
CREATE INDEX device_wipe_by_account ON directory.device_wipe (account);

COMMENT ON TABLE directory.device_wipe IS 'One row per disconnected device whose sync app has yet to erase its files';
COMMENT ON COLUMN directory.device_wipe.id IS 'Random id';
COMMENT ON COLUMN directory.device_wipe.account IS 'Account that the device used; null: it was deleted';
COMMENT ON COLUMN directory.device_wipe.name IS 'Name of the device';
COMMENT ON COLUMN directory.device_wipe.hash IS 'SHA-256 of its former app password, with which the app asks';
COMMENT ON COLUMN directory.device_wipe.created_at IS 'When the device was disconnected';
COMMENT ON COLUMN directory.device_wipe.used_at IS 'Last use of the app password, to the minute; null: never';

COMMENT ON COLUMN directory.session.created_at IS 'When the client signed in, or last confirmed its sign-in';
