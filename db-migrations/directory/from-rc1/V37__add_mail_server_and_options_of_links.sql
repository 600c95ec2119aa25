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

-- A link works only while its owner may make links.

ALTER TABLE directory.policy ADD COLUMN link_groups uuid[];

COMMENT ON COLUMN directory.policy.link_groups IS
    'The groups that may own links, with their members; some may be deleted by now. Null: all may; empty: none';

CREATE FUNCTION directory.may_link(owner uuid) RETURNS boolean LANGUAGE plpgsql STABLE
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    RETURN EXISTS (
        SELECT FROM directory.policy
         WHERE only_one AND (link_groups IS NULL OR owner = ANY (link_groups) OR EXISTS (
               SELECT FROM directory.membership WHERE member = owner AND group_id = ANY (link_groups))));
END
$$;

COMMENT ON FUNCTION directory.may_link(uuid) IS
    'Whether administrators allow links to an account or group now; null stands for a token, which is in no group';

CREATE OR REPLACE VIEW directory.right_in_force AS
SELECT * FROM directory.right AS granted
 WHERE (ends_at IS NULL OR ends_at > now()) AND (NOT directory.is_link(subject) OR (
       SELECT directory.may_share(creator, space) AND directory.may_link(creator) FROM directory.share
        WHERE (space, entry, subject) = (granted.space, granted.entry, granted.subject)) IS NOT FALSE);

-- What a share shows besides its files.

ALTER TABLE directory.share
    ADD COLUMN note           text    NOT NULL DEFAULT '',
    ADD COLUMN label          text    NOT NULL DEFAULT '',
    ADD COLUMN hides_download boolean NOT NULL DEFAULT false;

COMMENT ON COLUMN directory.share.note IS 'Text for the recipients, of up to 1,000 characters; empty: none';
COMMENT ON COLUMN directory.share.label IS
    'Name of a link for the people who share, of up to 255 characters; empty: none';
COMMENT ON COLUMN directory.share.hides_download IS
    'Whether the page of a link has no download buttons; the link can still read the files';

CREATE FUNCTION directory.audience_display_names(of_space integer, of_bucket bigint) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN (SELECT string_agg(display_name, ', ' ORDER BY display_name) FROM directory.account
             WHERE account = ANY (ARRAY(
                   SELECT substring(subject FROM '^account (.*)')::uuid FROM directory.grant_in_force
                    WHERE space = of_space AND bucket = of_bucket AND file = 0)));
END
$$;

COMMENT ON FUNCTION directory.audience_display_names(integer, bigint) IS
    'Returns the display names of the people and groups that a bucket''s policy and ACL name; null: none';
