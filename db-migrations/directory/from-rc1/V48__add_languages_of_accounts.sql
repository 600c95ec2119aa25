-- Pages and e-mails are in the language of the person.

ALTER TABLE directory.account ADD language text, ADD browser_language text;

COMMENT ON COLUMN directory.account.language IS 'ISO 639-1 code of the language that the person chose; null: none';
COMMENT ON COLUMN directory.account.browser_language IS
    'ISO 639-1 code of the language of the pages at the last sign-in in a browser; null: there was none';
