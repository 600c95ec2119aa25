-- The columns of Nextcloud's tables that an import reads, in a form that PostgreSQL and MariaDB both accept.
CREATE TABLE oc_users (uid varchar(64), displayname varchar(64), password varchar(255), uid_lower varchar(64));
CREATE TABLE oc_accounts (uid varchar(64), data text);
CREATE TABLE oc_groups (gid varchar(64), displayname varchar(255));
CREATE TABLE oc_group_user (gid varchar(64), uid varchar(64));
CREATE TABLE oc_group_admin (gid varchar(64), uid varchar(64));
CREATE TABLE oc_preferences (userid varchar(64), appid varchar(32), configkey varchar(64), configvalue text);
CREATE TABLE oc_appconfig (appid varchar(32), configkey varchar(64), configvalue text);
CREATE TABLE oc_twofactor_providers (provider_id varchar(32), uid varchar(64), enabled smallint);
CREATE TABLE oc_authtoken (id bigint, uid varchar(64), login_name varchar(255), name text, token varchar(200),
    type smallint DEFAULT 0, last_activity integer DEFAULT 0, scope text, expires integer,
    password_invalid boolean DEFAULT false);

CREATE TABLE oc_storages (numeric_id bigint, id varchar(255));
CREATE TABLE oc_mimetypes (id bigint, mimetype varchar(255));
CREATE TABLE oc_filecache (fileid bigint PRIMARY KEY, storage bigint, path varchar(4000), parent bigint,
    name varchar(250), mimetype bigint, size bigint, mtime bigint, encrypted integer DEFAULT 0, etag varchar(40));
CREATE INDEX fs_storage ON oc_filecache (storage);
CREATE TABLE oc_filecache_extended (fileid bigint PRIMARY KEY, creation_time bigint, upload_time bigint);
CREATE TABLE oc_files_versions (file_id bigint, "timestamp" bigint, metadata json);
CREATE TABLE oc_files_trash (id varchar(250), "user" varchar(64), "timestamp" varchar(12), location varchar(512),
    deleted_by varchar(64));
CREATE TABLE oc_mounts (storage_id bigint, root_id bigint, user_id varchar(64), mount_point varchar(4000),
    mount_id bigint, mount_provider_class varchar(128));

CREATE TABLE oc_share (id bigint, share_type smallint, share_with varchar(255), password varchar(255),
    uid_owner varchar(64), uid_initiator varchar(64), parent bigint, item_type varchar(64), file_source bigint,
    file_target varchar(512), permissions smallint, stime bigint DEFAULT 0, accepted smallint DEFAULT 1,
    expiration timestamp NULL, token varchar(32), password_by_talk boolean DEFAULT false, note text,
    hide_download smallint DEFAULT 0, label varchar(255), attributes json, password_expiration_time timestamp NULL);
CREATE TABLE oc_share_external (id bigint, parent bigint, share_type integer, remote varchar(512),
    name varchar(4000), owner varchar(64), "user" varchar(64), mountpoint varchar(4000), accepted integer);
CREATE TABLE oc_vcategory (id bigint, uid varchar(64), type varchar(64), category varchar(255));
CREATE TABLE oc_vcategory_to_object (objid bigint, categoryid bigint, type varchar(64));
CREATE TABLE oc_systemtag (id bigint, name varchar(64), visibility smallint, editable smallint);
CREATE TABLE oc_systemtag_object_mapping (objectid varchar(64), objecttype varchar(64), systemtagid bigint);
CREATE TABLE oc_comments (id bigint, actor_id varchar(64), object_type varchar(64), object_id varchar(64));

CREATE TABLE oc_group_folders (folder_id bigint, mount_point varchar(4000), quota bigint, root_id bigint,
    storage_id bigint, options text, acl integer);
CREATE TABLE oc_group_folders_groups (folder_id bigint, permissions integer, group_id varchar(64),
    circle_id varchar(32));
CREATE TABLE oc_group_folders_acl (fileid bigint, mapping_type varchar(16), mapping_id varchar(64), mask smallint,
    permissions smallint);
CREATE TABLE oc_group_folders_manage (folder_id bigint, mapping_type varchar(16), mapping_id varchar(64));
CREATE TABLE oc_group_folders_versions (file_id bigint, "timestamp" bigint, metadata text);
CREATE TABLE oc_group_folders_trash (name varchar(250), original_location varchar(4000), deleted_time bigint,
    folder_id bigint, deleted_by varchar(64), file_id bigint);
