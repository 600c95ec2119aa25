DELETE FROM directory.sign_in_failure;

ALTER TABLE directory.sign_in_failure
    ADD COLUMN client text NOT NULL DEFAULT '',
    DROP CONSTRAINT sign_in_failure_pkey,
    ADD PRIMARY KEY (counter, client);

COMMENT ON TABLE directory.sign_in_failure IS
    'Counters of wrong passwords, and of steps such as registrations. Delete the rows to end all pauses and refusals';
COMMENT ON COLUMN directory.sign_in_failure.counter IS
    'SHA-256 of what is counted: the name or link of a wrong password, or a step and its address';
COMMENT ON COLUMN directory.sign_in_failure.client IS 'The address that sent the wrong passwords; empty for a step';
COMMENT ON COLUMN directory.sign_in_failure.failures IS 'The number of wrong passwords or steps';
COMMENT ON COLUMN directory.sign_in_failure.failed_at IS
    'The time of the last wrong password, or of the first step. The row counts for 15 minutes from then';
