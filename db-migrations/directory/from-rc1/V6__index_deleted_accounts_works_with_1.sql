-- An identity provider creates no account with a name that was deleted lately.
CREATE INDEX audit_by_deleted_account ON directory.audit (subject) WHERE action = 'delete-account';
