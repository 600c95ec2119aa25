// Finder stores such files next to all others on a WebDAV drive. They mean nothing to people, so lists hide them.

export const withoutFinderFiles = (entries) =>
  entries
    .filter(({ Kind, Name }) => Kind === 'folder' || !(Name === '.DS_Store' || Name.startsWith('._')));
