-- Nothing is suspended any more. What is suspended at the upgrade must not begin to work by itself.

UPDATE directory.origin SET needs_review = false
 WHERE kind = 'administrator' AND person IN (SELECT account FROM directory.account WHERE is_administrator);

INSERT INTO directory.audit (actor, action, subject, outcome)
SELECT DISTINCT 'software upgrade', 'remove-suspended', left(concat_ws(' ',
           CASE origin.kind WHEN 'share' THEN 'bucket-policy' ELSE origin.kind END, space.name, person.name,
           application.name, token.name, bucket.key, substring(webhook.url FROM '//(?:[^/]*@)?([^/?#]*)'),
           NULLIF(saved, '{}'), 'made by', actor) COLLATE "C", 500), 'done'
  FROM directory.origin
  LEFT JOIN directory.space USING (space)
  LEFT JOIN directory.account AS person ON person.account = origin.person
  LEFT JOIN directory.application ON application.id = origin.application
  LEFT JOIN directory.credential AS token ON token.id = origin.token
  LEFT JOIN directory.webhook ON webhook.id = origin.webhook
  LEFT JOIN directory.lifecycle ON lifecycle.id = origin.lifecycle
  LEFT JOIN directory.share ON share.id = origin.share AND share.subject = 'bucket'
  LEFT JOIN directory.entry AS bucket
    ON bucket.space = origin.space AND bucket.entry = COALESCE(lifecycle.bucket, share.entry)
 WHERE needs_review AND (share.id IS NOT NULL OR origin.kind IN (
       'storage-policy', 'settings', 'application', 'email', 'token', 'webhook', 'lifecycle', 'role', 'administrator'));

-- A suspended share has no rights. It gets them back and ends, so that it can be reopened. A bucket policy has no end.
DELETE FROM directory.right WHERE subject = 'bucket' AND NOT (may_see OR may_add);
UPDATE directory.right AS granted
   SET may_see = rights @> '"see"', may_read = rights @> '"read"', may_add = rights @> '"add"',
       may_change = rights @> '"change"', may_delete = rights @> '"delete"', ends_at = LEAST(ends_at, now())
  FROM directory.share, COALESCE((
       SELECT saved -> 'Rights' FROM directory.origin WHERE target = share.id AND saved -> 'Rights' IS NOT NULL
        ORDER BY needs_review DESC LIMIT 1), '["see"]') AS rights
 WHERE (granted.space, granted.entry, granted.subject) = (share.space, share.entry, share.subject)
   AND NOT (may_see OR may_add);

UPDATE directory.store SET is_draining = true WHERE is_suspended;
DELETE FROM directory.application WHERE is_suspended;
DELETE FROM directory.credential WHERE is_suspended;
DELETE FROM directory.webhook WHERE is_suspended;
DELETE FROM directory.lifecycle WHERE is_suspended;
-- The suspension has already taken these away. Settings, and moves into a shared folder, are no grants.
DELETE FROM directory.origin
 WHERE needs_review AND kind IN ('storage-policy', 'email', 'role', 'administrator')
    OR kind IN ('settings', 'object-lock') OR saved -> 'IsWidened' IS NOT NULL;

DROP TABLE directory.exposure;
ALTER TABLE directory.store DROP COLUMN is_suspended;
ALTER TABLE directory.application DROP COLUMN is_suspended;
ALTER TABLE directory.credential DROP COLUMN is_suspended;
ALTER TABLE directory.webhook DROP COLUMN is_suspended;
ALTER TABLE directory.lifecycle DROP COLUMN is_suspended;
ALTER TABLE directory.space DROP COLUMN most_copies, DROP COLUMN had_s3_history;
ALTER TABLE directory.account DROP COLUMN reset_at, DROP COLUMN sponsors, ADD COLUMN locked_at timestamptz;
ALTER TABLE directory.provider DROP COLUMN sponsors, DROP COLUMN server_sponsors, DROP COLUMN server_since;
ALTER TABLE directory.provider RENAME COLUMN is_suspended TO is_off;

COMMENT ON COLUMN directory.space.most_days IS 'Highest earlier history_days; the names of buckets stay taken so long';
COMMENT ON COLUMN directory.account.is_disabled IS 'Whether its credentials and its links are refused';
COMMENT ON COLUMN directory.account.locked_at IS 'When it was locked; null: never, or it has been enabled since';
COMMENT ON COLUMN directory.provider.is_off IS 'Whether it is refused until an administrator saves it again';
COMMENT ON COLUMN directory.provider.is_only_way_in IS
    'Whether accounts sign in through providers only, as long as this one is not off';
COMMENT ON COLUMN directory.session.creator IS
    'Administrator who created the token or link which opened this session without an account';

-- An origin outlasts the account that made the grant, and that of an account outlasts the account: the review follows
-- both from one account to the next.
ALTER TABLE directory.origin
    DROP CONSTRAINT origin_kind_check, DROP CONSTRAINT origin_account_fkey, DROP COLUMN needs_review, DROP COLUMN saved,
    DROP COLUMN first_space, DROP COLUMN token_holder, DROP COLUMN token, DROP COLUMN person, DROP COLUMN provider,
    ALTER COLUMN client DROP NOT NULL;
UPDATE directory.origin SET kind = 'member' WHERE kind = 'role';
UPDATE directory.origin SET kind = 'credential' WHERE kind = 'token';
UPDATE directory.origin SET credential_kind = 'none' WHERE credential_kind = 'new-account';
INSERT INTO directory.origin (kind, target, account, actor, credential_kind, credential_name, created_at)
SELECT kind, target, account, name, 'none', '', own.created_at
  FROM (SELECT 'credential', id, account, created_at FROM directory.credential WHERE kind NOT IN ('password', 'link')
         UNION ALL
        SELECT 'second-factor', account, account, confirmed_at FROM directory.second_factor
         WHERE confirmed_at IS NOT NULL) AS own (kind, target, account, created_at)
  JOIN directory.account USING (account) ORDER BY own.created_at;
ALTER TABLE directory.origin
    ADD CHECK (kind IN ('share', 'credential', 'account', 'administrator', 'member', 'email', 'second-factor',
        'encryption-key', 'provider', 'store', 'storage-policy', 'webhook', 'application', 'lifecycle', 'object-lock',
        'join-token')),
    ADD COLUMN token uuid GENERATED ALWAYS AS (CASE WHEN kind = 'credential' THEN target END) STORED,
    ADD COLUMN person uuid GENERATED ALWAYS AS (
        CASE WHEN kind IN ('administrator', 'member', 'email', 'second-factor', 'encryption-key') THEN target END)
        STORED;
ALTER TABLE directory.origin
    ADD FOREIGN KEY (token) REFERENCES directory.credential ON DELETE CASCADE,
    ADD FOREIGN KEY (person) REFERENCES directory.account ON DELETE CASCADE;

-- Find the rows to delete with their grant, and those of a credential.
CREATE INDEX origin_by_token ON directory.origin (token) WHERE token IS NOT NULL;
CREATE INDEX origin_by_person ON directory.origin (person) WHERE person IS NOT NULL;
CREATE INDEX origin_by_credential ON directory.origin (credential);

COMMENT ON TABLE directory.origin IS 'One row per grant and credential that has made or changed it';
COMMENT ON COLUMN directory.origin.target IS
    'Id of the grant; zero for a storage policy, and the number of the bucket''s entry for an object lock';
COMMENT ON COLUMN directory.origin.account IS
    'Account that made the grant, maybe deleted by now; for a token of the drive, its creator; null: none';
COMMENT ON COLUMN directory.origin.credential IS
    'Credential that was sent or opened the session, or else the session or identity provider; null: none';
COMMENT ON COLUMN directory.origin.credential_kind IS 'Kind of that credential, or provider, or none';
COMMENT ON COLUMN directory.origin.client IS 'Address of the client; for IPv6 its /64 network; null: a job';
COMMENT ON COLUMN directory.origin.token IS 'The target, if it is a credential';
COMMENT ON COLUMN directory.origin.person IS 'The target, if it is the account that has received the grant';

ALTER TABLE directory.change ADD COLUMN account uuid, ADD COLUMN credential uuid;
ALTER TABLE directory.audit ADD COLUMN account uuid, ADD COLUMN credential uuid;

COMMENT ON COLUMN directory.change.account IS 'Account of the actor, maybe deleted by now; null: none';
COMMENT ON COLUMN directory.change.credential IS 'Credential or session of the actor, maybe ended by now; null: none';
COMMENT ON COLUMN directory.audit.account IS 'Account of the actor, maybe deleted by now; null: none';
COMMENT ON COLUMN directory.audit.credential IS 'Credential or session of the actor, maybe ended by now; null: none';

-- As in V1_23, except that a request loses its rights with its session, as it does with its credential.
CREATE OR REPLACE FUNCTION directory.account_subjects(of_account uuid, sent_credential uuid, sent_session uuid,
                                                      administers boolean)
RETURNS TABLE (subjects text[]) LANGUAGE sql STABLE AS $$
    SELECT ARRAY(SELECT unnest(prefixes) || owner
                   FROM (SELECT account, 'manager'
                          UNION ALL
                         SELECT group_id, role FROM directory.membership WHERE member = account) AS held (owner, role),
                        LATERAL (SELECT CASE role WHEN 'viewer' THEN ARRAY['account ']
                                                  WHEN 'editor' THEN ARRAY['account ', 'editor ']
                                                  ELSE ARRAY['account ', 'editor ', 'manager '] END) AS named (prefixes))
      FROM directory.account
     WHERE account = of_account AND NOT is_disabled AND NOT is_paused AND (is_administrator OR NOT administers)
       AND (sent_credential IS NULL
            OR (SELECT account FROM directory.credential WHERE id = sent_credential) = of_account)
       AND (sent_session IS NULL OR (SELECT true FROM directory.session WHERE id = sent_session))
$$;
