-- Who may use the drive. A new drive is open to all; the administrator who creates the first account chooses.

CREATE TABLE directory.policy (
    only_one              boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    public_access         text    NOT NULL DEFAULT 'write' CHECK (public_access IN ('none', 'read', 'write')),
    older_protocols       text[]  NOT NULL DEFAULT '{sos,dtfc,hifadhi,cloudstrype}',
    is_registration_open  boolean NOT NULL DEFAULT false,
    default_quota         bigint  CHECK (default_quota >= 0),
    may_people_add_stores boolean NOT NULL DEFAULT false,
    allows_public_buckets boolean NOT NULL DEFAULT true,
    search_in_contents    boolean NOT NULL DEFAULT false,
    links_need_password   boolean NOT NULL DEFAULT false,
    max_link_days         integer CHECK (max_link_days > 0),
    max_retention_days    integer NOT NULL DEFAULT 365 CHECK (max_retention_days > 0),
    second_factor         text    NOT NULL DEFAULT 'nobody'
        CHECK (second_factor IN ('nobody', 'administrators', 'everybody'))
);

COMMENT ON TABLE directory.policy IS 'One row: what administrators have chosen for all nodes of the drive';
COMMENT ON COLUMN directory.policy.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN directory.policy.public_access IS 'What clients may do without signing in';
COMMENT ON COLUMN directory.policy.older_protocols IS 'The older systems whose protocols are on';
COMMENT ON COLUMN directory.policy.is_registration_open IS 'Whether people can create their own accounts';
COMMENT ON COLUMN directory.policy.default_quota IS 'Quota of new accounts, in bytes; null: none';
COMMENT ON COLUMN directory.policy.may_people_add_stores IS
    'Whether accounts that are not administrators can add clouds and desktop members';
COMMENT ON COLUMN directory.policy.allows_public_buckets IS
    'Whether policies and ACLs of S3 can allow anything to everybody, or to all accounts';
COMMENT ON COLUMN directory.policy.search_in_contents IS 'Whether the words in files are indexed, in plain text';
COMMENT ON COLUMN directory.policy.links_need_password IS 'Whether a new link must have a password';
COMMENT ON COLUMN directory.policy.max_link_days IS 'Days within which a new link must end; null: it needs no end';
COMMENT ON COLUMN directory.policy.max_retention_days IS 'Longest retention of object lock that a client can set';
COMMENT ON COLUMN directory.policy.second_factor IS 'Which accounts must have a second factor';

INSERT INTO directory.policy DEFAULT VALUES;

CREATE TABLE directory.policy_setting (
    node     uuid  NOT NULL,
    member   text  NOT NULL,
    override jsonb NOT NULL,
    PRIMARY KEY (node, member)
);

COMMENT ON TABLE directory.policy_setting IS
    'One row per setting of a full node that overrides the policy; all nodes follow it, and of several the strictest';
COMMENT ON COLUMN directory.policy_setting.node IS 'Id of the node that has the setting';
COMMENT ON COLUMN directory.policy_setting.member IS 'What it overrides, as /api/admin/policy names it';
COMMENT ON COLUMN directory.policy_setting.override IS 'An object with that member and its value';
