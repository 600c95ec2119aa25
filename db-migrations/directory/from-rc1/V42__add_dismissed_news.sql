-- The sync apps dismiss news one by one.

ALTER TABLE directory.notification ADD dismissed integer[] NOT NULL DEFAULT '{}';

COMMENT ON COLUMN directory.notification.dismissed IS
    'Numbers of the last 200 items of news that the person has dismissed one by one, the newest first';
