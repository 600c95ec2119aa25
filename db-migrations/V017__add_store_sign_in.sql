-- A person can sign in with a cloud account that they have connected to their own space.

ALTER TABLE apidrive.store ADD COLUMN allows_sign_in boolean NOT NULL DEFAULT false;

-- An account at a provider opens at most one account here.
CREATE UNIQUE INDEX store_by_provider_account ON apidrive.store (kind, (settings ->> 'Uid'))
    WHERE allows_sign_in AND NOT is_draining;

COMMENT ON COLUMN apidrive.store.allows_sign_in IS 'Whether the cloud account signs in as the owner of the space';
