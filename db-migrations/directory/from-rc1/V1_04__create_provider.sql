-- Single sign-on: the identity providers, the people that they have named, and the groups that follow them.

CREATE TABLE directory.provider (
    kind                text        NOT NULL PRIMARY KEY CHECK (kind IN ('oidc', 'ldap')),
    id                  uuid        NOT NULL UNIQUE DEFAULT gen_random_uuid(),
    name                text        NOT NULL CHECK (length(name) BETWEEN 1 AND 64),
    issuer              text        NOT NULL,
    settings            jsonb       NOT NULL,
    secret              text,
    required_group      text,
    administrator_group text,
    creates_groups      boolean     NOT NULL,
    group_prefix        text        NOT NULL,
    is_only_way_in      boolean     NOT NULL DEFAULT false,
    pause_days          integer     CHECK (pause_days > 0),
    uptime              interval    NOT NULL DEFAULT '0',
    checked_at          timestamptz,
    is_suspended        boolean     NOT NULL DEFAULT false,
    sponsors            text[]      NOT NULL DEFAULT '{}',
    server              text        NOT NULL,
    server_sponsors     text[]      NOT NULL DEFAULT '{}',
    server_since        timestamptz NOT NULL DEFAULT now()
);

COMMENT ON TABLE directory.provider IS 'One row per identity provider; at most one of each kind';
COMMENT ON COLUMN directory.provider.kind IS 'OpenID Connect, or LDAP';
COMMENT ON COLUMN directory.provider.id IS 'Random id; the target of its origin';
COMMENT ON COLUMN directory.provider.name IS 'Name that people see on the sign-in page';
COMMENT ON COLUMN directory.provider.issuer IS 'The authority within which a subject identifies a person';
COMMENT ON COLUMN directory.provider.settings IS 'Addresses and other settings of this kind of provider';
COMMENT ON COLUMN directory.provider.secret IS 'Client secret or bind password, encrypted with the master key (JWE)';
COMMENT ON COLUMN directory.provider.required_group IS 'Only members of this group sign in; null: everybody does';
COMMENT ON COLUMN directory.provider.administrator_group IS 'Members of this group are administrators; null: none';
COMMENT ON COLUMN directory.provider.creates_groups IS 'Whether a sign-in creates the groups that are new';
COMMENT ON COLUMN directory.provider.group_prefix IS 'Only groups whose names begin with this text are created';
COMMENT ON COLUMN directory.provider.is_only_way_in IS
    'Whether accounts sign in through providers only, as long as this one is not suspended';
COMMENT ON COLUMN directory.provider.pause_days IS
    'Days of uptime without a sign-in, after which the credentials of a person pause; null: they never do';
COMMENT ON COLUMN directory.provider.uptime IS 'For how long the provider has passed its checks, in all';
COMMENT ON COLUMN directory.provider.checked_at IS 'Last check, whether it passed or not; null: none yet';
COMMENT ON COLUMN directory.provider.is_suspended IS 'Whether it is refused until an administrator has reviewed it';
COMMENT ON COLUMN directory.provider.sponsors IS
    'Names of the accounts that have changed the provider, its links or its groups, and of their sponsors';
COMMENT ON COLUMN directory.provider.server IS 'SHA-256 of the settings that decide which server vouches for a person';
COMMENT ON COLUMN directory.provider.server_sponsors IS
    'Names of the account that last replaced the server, and of its sponsors; empty for the first server';
COMMENT ON COLUMN directory.provider.server_since IS 'When the server was set or last replaced';

CREATE TABLE directory.provider_link (
    kind               text        NOT NULL REFERENCES directory.provider ON DELETE CASCADE,
    issuer             text        NOT NULL,
    subject            text        NOT NULL CHECK (length(subject) BETWEEN 1 AND 255),
    account            uuid        REFERENCES directory.account ON DELETE CASCADE,
    linked_by          text,
    name               text        NOT NULL,
    display_name       text,
    email              text,
    groups             text[]      NOT NULL,
    memberships        uuid[]      NOT NULL DEFAULT '{}',
    made_administrator boolean     NOT NULL DEFAULT false,
    seen_at            timestamptz NOT NULL DEFAULT now(),
    signed_in_at       timestamptz,
    signed_in_uptime   interval    NOT NULL DEFAULT '0',
    PRIMARY KEY (kind, issuer, subject),
    UNIQUE (account, kind)
);

COMMENT ON TABLE directory.provider_link IS 'One row per person that a provider has named, with the linked account';
COMMENT ON COLUMN directory.provider_link.kind IS 'The provider';
COMMENT ON COLUMN directory.provider_link.issuer IS 'Issuer of the provider at that time; no other one uses the row';
COMMENT ON COLUMN directory.provider_link.subject IS 'Id of the person at the issuer, which never changes';
COMMENT ON COLUMN directory.provider_link.account IS 'Linked account; null: the person waits for an administrator';
COMMENT ON COLUMN directory.provider_link.linked_by IS
    'Administrator who linked, unlinked or deleted the account; the person then gets no new one by signing in';
COMMENT ON COLUMN directory.provider_link.name IS 'User name at the provider';
COMMENT ON COLUMN directory.provider_link.display_name IS 'Full name at the provider';
COMMENT ON COLUMN directory.provider_link.email IS 'E-mail address at the provider';
COMMENT ON COLUMN directory.provider_link.groups IS 'Groups at the provider';
COMMENT ON COLUMN directory.provider_link.memberships IS 'Groups of the drive that these have given to the account';
COMMENT ON COLUMN directory.provider_link.made_administrator IS 'Whether these have made it an administrator';
COMMENT ON COLUMN directory.provider_link.seen_at IS 'When the provider last named the person';
COMMENT ON COLUMN directory.provider_link.signed_in_at IS 'Last sign-in of the account through this provider';
COMMENT ON COLUMN directory.provider_link.signed_in_uptime IS
    'Uptime of the provider when the account was linked, or last signed in through any provider';

CREATE TABLE directory.provider_group (
    kind     text NOT NULL REFERENCES directory.provider ON DELETE CASCADE,
    name     text NOT NULL,
    group_id uuid REFERENCES directory.account ON DELETE SET NULL,
    PRIMARY KEY (kind, name)
);

-- Finds the rows to update when a group is deleted.
CREATE INDEX provider_group_by_group ON directory.provider_group (group_id);

COMMENT ON TABLE directory.provider_group IS 'One row per group of a provider that is mapped or ignored';
COMMENT ON COLUMN directory.provider_group.kind IS 'The provider';
COMMENT ON COLUMN directory.provider_group.name IS 'Name or id of the group at the provider';
COMMENT ON COLUMN directory.provider_group.group_id IS 'Group that its members join; null: none, and none is created';

CREATE TABLE directory.ldap_run (
    kind    text        NOT NULL PRIMARY KEY REFERENCES directory.provider ON DELETE CASCADE CHECK (kind = 'ldap'),
    at      timestamptz NOT NULL,
    people  integer     NOT NULL,
    groups  integer     NOT NULL,
    problem text
);

COMMENT ON TABLE directory.ldap_run IS 'One row for the last run of the job that follows the LDAP server';
COMMENT ON COLUMN directory.ldap_run.kind IS 'The provider';
COMMENT ON COLUMN directory.ldap_run.at IS 'When the run ended';
COMMENT ON COLUMN directory.ldap_run.people IS 'Enabled people that the server listed';
COMMENT ON COLUMN directory.ldap_run.groups IS 'Groups that the server listed';
COMMENT ON COLUMN directory.ldap_run.problem IS 'Why the run disabled no account; null: there was no problem';

CREATE TABLE directory.exposure (
    account    uuid        NOT NULL REFERENCES directory.account ON DELETE CASCADE,
    sponsor    text        NOT NULL,
    server     text        NOT NULL,
    since      timestamptz NOT NULL DEFAULT now(),
    is_trusted boolean     NOT NULL DEFAULT false,
    PRIMARY KEY (account, sponsor, server)
);

COMMENT ON TABLE directory.exposure IS
    'One row per way in which an administrator could have signed in as an account, through an identity provider';
COMMENT ON COLUMN directory.exposure.account IS 'The account';
COMMENT ON COLUMN directory.exposure.sponsor IS 'Name of the administrator, or of one of their sponsors';
COMMENT ON COLUMN directory.exposure.server IS 'The server that they named, as in provider; empty: they made a link';
COMMENT ON COLUMN directory.exposure.since IS 'First sign-in through that server, or the time of the link';
COMMENT ON COLUMN directory.exposure.is_trusted IS
    'Whether that server had stayed for 30 days when it was replaced; a reset then spares an ordinary account';
