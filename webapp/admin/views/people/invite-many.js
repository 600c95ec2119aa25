// Invites the people of a pasted list, one request for each, and shows the result of each line.

import { find } from '../../../shared/dom.js';
import { VERBATIM, button, cancelButton, copyButton, form, openDialog, submit } from '../../../shared/forms.js';
import { sentence } from '../../../shared/format.js';
import * as api from '../../api.js';
import { el, pill } from '../../dom.js';
import { plural } from '../../format.js';
import { claimQuestion } from './claim.js';
import { createAccount, sendsMail } from './invite.js';

const MAX_PEOPLE = 500;
const MAX_NAME = 60; // leaves room for a number
const MAX_MAIL_FAILURES = 3; // in a row; each may wait a long time for the mail server
const ADDRESS = /[^\s<>,;"()]*@[^\s<>,;"()]*/;
const EXAMPLE = 'Maria Lopez <maria@example.org>\nTom Baker, tom@example.org\nada@example.org';

export async function inviteMany({ reload }) {
  const [claim, isMailed, accounts] = await Promise.all([claimQuestion(false), sendsMail(), api.get('accounts')]);
  const dialog = openDialog('Invite several people');
  const paste = form([
    el('label', { class: 'labelled' }, 'Names and e-mail addresses',
      el('textarea', { name: 'list', rows: 10, required: true, placeholder: EXAMPLE, ...VERBATIM }),
      el('small', {}, 'One person on each line, with a full name, an address or both. You can paste two columns of a '
        + 'spreadsheet, or the recipients of an e-mail.')),
  ], [cancelButton(dialog), submit('Next')], ({ list }) => {
    const people = parse(list, accounts);
    if (people.length > MAX_PEOPLE) {
      throw new Error(`Invite at most ${MAX_PEOPLE} people at a time.`);
    }
    preview(people);
  });
  const edit = () => {
    dialog.show(paste);
    find(paste, '[name=list]').focus();
  };
  const preview = (people) => dialog.show(form([
    el('p', {}, 'Check the names for signing in. ',
      isMailed ? 'People with an address get an e-mail.' : 'No mail server is set, so you get links to send.'),
    listOf(people),
    ...claim.fields,
  ], [
    button('Back', edit),
    submit(`Invite ${plural(people.filter(({ error }) => !error).length, 'person', 'people')}`),
  ], async (values) => {
    const progress = el('p', { role: 'status' }, 'Inviting… Keep this page open.');
    dialog.show(progress, listOf(people));
    await inviteAll(people, claim.policy(values), isMailed, () => progress.isConnected);
    dialog.show(...outcome(people, dialog));
    await reload();
    return people.some(({ invitation }) => invitation) && claim.finish(values);
  }));
  edit();
}

/** Returns the people of a list as {displayName, email, name, error}. A name that is in use gets a number. */
function parse(list, accounts) {
  const names = new Set(accounts.map(({ Name }) => Name));
  const addresses = new Set(accounts.map(({ Email }) => Email));
  return list.split('\n').flatMap(entries).filter((entry) => entry.trim()).map((entry) => {
    const email = ADDRESS.exec(entry)?.[0].toLowerCase() ?? '';
    const displayName = entry.replace(ADDRESS, '').replace(/[<>";\s]+/g, ' ').replace(/^[ ,]+|[ ,]+$/g, '');
    const stem = toName(email.split(/[@+]/)[0]) || toName(displayName);
    if (email ? addresses.has(email) : names.has(stem)) {
      return { displayName, email, error: 'Has an account already, or is in the list twice.' };
    }
    if (!stem) {
      return { displayName, email, error: 'Add an e-mail address, which gives the name for signing in.' };
    }
    let name = stem;
    for (let number = 2; names.has(name); number++) {
      name = stem + number;
    }
    names.add(name);
    addresses.add(email);
    return { displayName, email, name };
  });
}

/** A line with several addresses has several people, each of whom ends with the address. */
const entries = (line) => (line.split('@').length > 2 ? line.split(/(?<=@[^\s<>,;]+>?)\s*[,;\s]/) : [line]);

const toName = (text) =>
  text.toLowerCase().normalize('NFD').replace(/ß/g, 'ss').replace(/[\s,]+/g, '.')
    .replace(/[^a-z0-9._-]/g, '').replace(/^[._-]+|\.+$/g, '').slice(0, MAX_NAME);

/** Gives each person an `invitation` or an `error`. Stops when the dialog is closed. */
async function inviteAll(people, policy, isMailed, isOpen) {
  let Policy = policy;
  let mailFailures = 0;
  for (const person of people.filter(({ error }) => !error)) {
    if (!isOpen()) {
      return;
    }
    try {
      const SendsMail = isMailed && mailFailures < MAX_MAIL_FAILURES;
      person.invitation = await createAccount(person, { Policy, SendsMail });
      mailFailures = person.invitation.SentTo ? 0 : mailFailures + (person.invitation.MailFailure ? 1 : 0);
      Policy = undefined;
    } catch (failure) {
      person.error = sentence(failure.message);
    }
    person.item.replaceWith(itemOf(person));
  }
}

/** The lines that need the administrator come first. */
function outcome(people, dialog) {
  const invited = people.filter(({ invitation }) => invitation);
  const unsent = invited.filter(({ invitation }) => !invitation.SentTo);
  const links = unsent.map(({ displayName, name, email, invitation }) =>
    [displayName || name, email, invitation.Url].join('\t')
  ).join('\n');
  return [
    el('p', { role: 'status' }, `Invited: ${invited.length} of ${people.length}. `, unsent.length > 0
      && `Send ${plural(unsent.length, 'link')} yourself. A link works once, within a week, and is not shown `
        + 'again.'),
    listOf([
      ...people.filter(({ invitation }) => !invitation),
      ...unsent,
      ...invited.filter((person) => !unsent.includes(person)),
    ]),
    el('div', { class: 'buttons' }, unsent.length > 0 && copyButton('Copy all links', links),
      button('Done', dialog.close, 'primary')),
  ];
}

const listOf = (people) => el('ul', { class: 'invited', tabindex: 0, 'aria-label': 'People' }, people.map(itemOf));

/** Returns a new list item for the person, and keeps it as `item`. */
function itemOf(person) {
  const { displayName, email, name, error, invitation } = person;
  const title = displayName || email;
  const trouble = error ?? (invitation?.MailFailure && `Not sent: ${sentence(invitation.MailFailure)}`);
  person.item = el('li', {},
    el('div', {}, title, el('small', {}, [name, displayName && email].filter(Boolean).join(' · ')),
      trouble ? el('small', { class: 'error' }, trouble) : null),
    invitation
      && (invitation.SentTo
        ? pill('Sent')
        : copyButton('Copy link', invitation.Url, 'quiet', title)));
  return person.item;
}
