// What the server’s errors mean, for pages in other languages than English: what is wrong, then what to do.

import { exactTime } from './format.js';
import { language, t } from './language.js';

const lost = () => t('The content of this file is missing or damaged. Upload it again, or tell an administrator.');
const uploadEnded = () => t('The upload was cancelled or has expired. Start it again.');
const noSuchFile = () =>
  t('This file or folder does not exist, or you may not see it. Reload the page, or look in the trash.');
const garbled = () => t('The file did not arrive as it was sent. Upload it again.');
const changed = () => t('This has changed in the meantime. Reload the page, and try again.');
const unavailable = () => t('A part of the drive is unavailable at the moment. Try again later.');
const unreachable = () => t('A server or store that has this file does not answer. Try again later.');
const general = () => t('Something has gone wrong. Try again, and tell an administrator if the error lasts.');

/** By the name in `type`. The other problems are those of programs and of servers. */
const BY_TYPE = {
  malformed: () => t('The server cannot use what you entered. Check it, and try again.'),
  unauthenticated: () => t('You are not signed in. Sign in, and try again.'),
  forbidden: () => t('You are not allowed to do this. Ask the owner or an administrator.'),
  'space-encrypted': () => t('This is not possible with encrypted files. Use a folder that is not encrypted.'),
  'object-locked': () =>
    t('A version is protected against changes and deletion. Wait until the protection ends, or ask the owner.'),
  'second-factor': () => t('The code is missing or wrong. Enter a new code from your app, or a recovery code.'),
  'sign-in-again': () => t('This needs a recent sign-in. Sign in again, and repeat it.'),
  'chunk-blocked': () => t('An administrator has blocked this content. Ask an administrator if you need it.'),
  'not-found': () => t('This does not exist, or no longer does. Check what you entered, or reload the page.'),
  'chunk-not-found': lost,
  'chunk-damaged': lost,
  'object-not-found': lost,
  'upload-not-found': uploadEnded,
  'object-deleted': uploadEnded,
  'file-not-found': noSuchFile,
  'bucket-not-found': noSuchFile,
  'link-not-found': () => t('This link does not exist or has ended. Ask for a new one.'),
  'request-timeout': () => t('The connection was too slow. Try again.'),
  'file-exists': () => t('A file or folder has this name already. Choose another name.'),
  'name-taken': () => t('This name is in use, or was a short time ago. Choose another one.'),
  'would-lock-out': () => t('After this change, no administrator could sign in. Ask an administrator for help.'),
  'last-manager': () => t('The group would have no manager. Make another member a manager first.'),
  'no-member-port': () =>
    t('This drive cannot use desktop computers as storage yet. Ask an administrator to set that up.'),
  'rewind-running': () => t('These files are being rewound already. Wait until that has finished.'),
  'key-conflict': () => t('The encryption has changed in the meantime. Reload the page, and try again.'),
  'folder-not-empty': () => t('The folder is not empty. Empty it first.'),
  'too-few-stores': () =>
    t('There are too few stores for this choice. Add a store, or choose something that needs fewer.'),
  'offset-mismatch': garbled,
  'digest-mismatch': garbled,
  'checksum-mismatch': garbled,
  'precondition-failed': changed,
  'cursor-too-old': changed,
  'cursor-before-restore': changed,
  'cursor-of-other-files': changed,
  'too-large': () => t('This is too large. Try again with less at a time.'),
  'unsupported-media-type': () => t('The server cannot read this file. Download it, and open it on your device.'),
  'storage-node': () =>
    t('This server has no accounts or folders. Ask an administrator for the address of the drive.'),
  'store-check-failed': (values) =>
    t('The store does not work. Check its address and credentials. The test reports: {detail}', values),
  'upload-locked': () => t('This file is being uploaded already. Wait until that has finished.'),
  'file-locked': () => t('Another person or a program has locked this. Try again later.'),
  'rate-limited': () => t('You have uploaded too much without an account. Sign in, or try again later.'),
  'locked-out': () => t('Too many attempts. Wait a few minutes, then try again.'),
  'provider-failed': (values) =>
    t('Single sign-on has failed. Try again, and tell an administrator if the error lasts: {detail}', values),
  busy: () => t('The server is busy. Try again in a moment.'),
  'not-ready': unavailable,
  'directory-unavailable': unavailable,
  'too-few-servers': unavailable,
  'peer-failed': unavailable,
  'chunk-unavailable': unreachable,
  'store-unavailable': unreachable,
  'outcome-unknown': () => t('Your change may not have been saved. Repeat it.'),
  'store-full': () => t('A store is full. Make room there, or add another one.'),
  'quota-exceeded': () => t('This exceeds the storage limit. Delete files, or ask an administrator for more storage.'),
  'no-free-slot': () => t('The server is full. Ask an administrator to make room.'),
};

/** By the member `Reason`, which says more than the type. */
const BY_REASON = {
  'wrong-password': () => t('That is not your password. Try again.'),
  'password-length': (values) => t('A password needs at least {limit} characters. Choose a longer one.', values),
  'password-too-common': () => t('This password is too common, or too easy to guess. Try several unrelated words.'),
  'password-elsewhere': () => t('This is the password of your company account. Change it there.'),
  'too-many-codes': (values) =>
    t('There were too many wrong codes. Use a recovery code, or try again in {limit} min.', values),
  'other-account': () => t('You have signed in with another account. Use the one for which this page is open.'),
  'sign-on-only': () => t('Your account needs single sign-on. Sign in that way.'),
  'not-in-required-group': () => t('You are not in the group that may use this drive. Ask an administrator.'),
  'account-not-linked': () =>
    t('You may have an account here already. Ask an administrator to link it to single sign-on.'),
  'account-disabled': () => t('This account is disabled. Ask an administrator.'),
  'invitation-needed': () => t('You need an invitation to create an account. Ask an administrator.'),
  'account-name': () =>
    t('This name is not possible. Use up to 64 letters (a–z), digits, dots, hyphens or underscores, and '
      + 'begin with a letter or digit.'),
  'email-address': () => t('This is not an e-mail address. Write it like ada@example.org.'),
  'email-taken': () => t('Another account has this e-mail address. Use another one.'),
  'text-length': (values) => t('What you entered is empty or too long. Use 1 to {limit} ordinary characters.', values),
  'file-name': () => t('A file or folder cannot have this name. Choose another one.'),
  'path-too-long': () =>
    t('The name is too long, together with the folders above it. Use shorter names or fewer folders.'),
  'into-itself': () => t('A folder cannot be moved into itself. Choose another folder.'),
  'not-movable': () =>
    t('A shared item can be moved only among your own folders, and a restricted folder only within its '
      + 'group. Copy it instead.'),
  'files-of-others': () => t('The folder contains files of other people, which you may not delete. Ask the owner.'),
  'too-many-files': () =>
    t('There are as many files, folders and versions as the drive allows. Delete some and empty the trash, '
      + 'or ask an administrator.'),
  'unfinished-uploads': () =>
    t('Unfinished uploads fill the storage. Discard some in your account, or wait until they have ended.'),
  'too-many': (values) => t('The limit of {limit} has been reached. Remove some first.', values),
  'locked-by-you': (values) =>
    t('You have locked “{name}”, or have it open in a program. Close it there, or unlock it.', values),
  'locked-by-other': (values) =>
    t('{person} has locked “{name}” ({time}). Ask them, or a manager, to unlock it.', values),
  retained: (values) =>
    t('A version is protected against changes and deletion until {time}. Try again after that.', values),
  'link-needs-password': () => t('The administrator demands a password for each link. Set one.'),
  'link-ends-too-late': (values) =>
    t('A link may last at most {limit, plural, one {# day} other {# days}}. Choose an earlier end.', values),
  'links-not-allowed': () => t('The administrator does not allow you to make links. Share with people or groups.'),
  'download-limit-too-low': (values) =>
    t('The limit is lower than the number of downloads so far. Choose at least {limit}.', values),
  'share-of-other': () => t('Only its creator or a manager can change a share. Remove it, and share again.'),
  'shared-with-owner': () => t('These files belong to that person or group already. Choose another one.'),
  'before-history': (values) => t('The history begins later: {time}. Choose a time after that.', values),
  'in-the-future': () => t('This time is in the future. Choose an earlier one.'),
  'folder-has-moved': () => t('This folder has moved since then. Rewind a folder above it.'),
  'last-key': () =>
    t('Only you have the key of some encrypted files. Let another member accept it, or delete the files and'
      + ' stop the encryption.'),
  'administrators-only': () => t('Only administrators can add this. Ask one to add it for you.'),
  'store-name': () => t('This name is not possible. Use up to 64 letters, digits and spaces.'),
  url: () => t('This address is not valid. Write it like https://example.org/path, without a user name.'),
  'url-refused': () =>
    t('The drive cannot find this address, or may not connect to it. Use a public https address, or ask an '
      + 'administrator.'),
  'redirect-uri': (values) =>
    t('The redirect URIs are not valid. Enter 1 to {limit} without #: https, http on this computer, or a '
      + 'scheme such as org.example.app.', values),
};

/**
 * The message for a problem document (RFC 9457), whose `type` has no prefix. In English, that is the server’s own,
 * which is the most exact.
 * @param {{type: string, detail: string, Reason?: string, Limit?: number, Name?: string,
 *   Person?: string, Time?: string}} problem
 * @returns {string}
 */
export function explain({ type, detail, Reason, Limit, Name, Person, Time }) {
  if (language === 'en') {
    return detail;
  }
  const message = BY_REASON[Reason] ?? BY_TYPE[type] ?? general;
  return message({ detail, limit: Limit, name: Name, person: Person, time: Time && exactTime(Time) });
}
