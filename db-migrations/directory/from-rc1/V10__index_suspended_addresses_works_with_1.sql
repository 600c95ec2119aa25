-- A person can still sign in with an e-mail address that a reset has suspended.
CREATE INDEX origin_by_suspended_email ON directory.origin ((saved ->> 'Email')) WHERE kind = 'email' AND needs_review;
