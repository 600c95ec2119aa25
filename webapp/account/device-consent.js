// Asks whether a sync app or the command line may use the account. It polls until it is allowed.

import { el } from '../shared/dom.js';
import { form, submit } from '../shared/forms.js';
import { drive, send } from '../shared/http.js';
import { pageCard } from '../shared/parts.js';
import { requireRecentSignIn } from '../shared/session.js';

const KINDS = {
  connect: {
    check: 'account/devices/check',
    allow: 'account/devices',
    where: 'app',
    verb: 'Connect',
    title: 'Connect this device?',
    text: 'It can then open, change, delete and share your files, as you can.',
  },
  program: {
    check: 'sign-on/program/check',
    allow: 'sign-on/program/allow',
    where: 'terminal',
    verb: 'Allow',
    title: 'Sign in on the command line?',
    text: 'It can then do all that you can, and create tokens and keys.',
  },
};

/** Builds the consent form. `request` is the signed request that the app got from the server. */
export async function deviceConsent(session, kind, request) {
  const { check, allow, where, verb, title, text } = KINDS[kind];
  let device;
  try {
    device = await send('POST', drive(check), { Request: request });
  } catch (failure) {
    if (failure.status !== 404) {
      throw failure;
    }
    return outcome('This link has ended', `It was used already, or it is too old. Start again in the ${where}.`);
  }
  const cancel = submit('Cancel', '');
  const decide = async (_, pressed) => {
    if (pressed === cancel) {
      finish(outcome('Nothing was connected', 'The device has no access to your files. You can close this page.'));
    } else {
      if (kind === 'program') {
        await requireRecentSignIn(); // the command's sign-in is as old as that of this browser
      }
      await send('POST', drive(allow), { Request: request });
      finish(outcome('Your device is connected', `Go back to the ${where} to continue. You can close this page.`));
    }
  };
  const card = pageCard(title, text, facts(session, device), warning(device, where),
    form([], [cancel, submit(verb)], decide));
  const finish = (result) => {
    history.replaceState(null, '', location.pathname); // a reload must not ask again
    card.replaceWith(result);
    result.closest('main').focus();
  };
  return card;
}

function facts({ Account }, { Name, Client, IsSameClient }) {
  return el('dl', { class: 'asking' }, el('dt', {}, 'Device'), el('dd', {}, el('bdi', {}, Name)),
    el('dt', {}, 'IP address'),
    el('dd', {}, Client.replace(/\/32$/, ''), IsSameClient && el('small', {}, 'Same as this browser')),
    el('dt', {}, 'Account'), el('dd', {}, Account));
}

function warning({ IsSameClient }, where) {
  return el('p', { class: 'notice' },
    el('b', {}, IsSameClient
      ? `Did you start this in your ${where}?`
      : 'This device has another IP address than your browser.'),
    'If this link came in a message, cancel: connecting would give its sender your files.');
}

function outcome(title, text) {
  return pageCard(title, text, el('a', { class: 'button', href: '#devices' }, 'See your devices'));
}
