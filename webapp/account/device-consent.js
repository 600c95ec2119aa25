// Asks whether a sync app or the command line may use the account. It polls until it is allowed.

import { el } from '../shared/dom.js';
import { ipAddress } from '../shared/format.js';
import { form, submit } from '../shared/forms.js';
import { drive, send } from '../shared/http.js';
import { t } from '../shared/language.js';
import { pageCard } from '../shared/parts.js';
import { requireRecentSignIn } from '../shared/session.js';

const KINDS = {
  connect: {
    check: 'account/devices/check',
    allow: 'account/devices',
    again: t('It was used already, or it is too old. Start again in the app.'),
    question: t('Did you start this in your app?'),
    next: t('Go back to the app to continue. You can close this page.'),
    verb: t('Connect'),
    title: t('Connect this device?'),
    text: t('It can then open, change, delete and share your files, as you can.'),
  },
  program: {
    check: 'sign-on/program/check',
    allow: 'sign-on/program/allow',
    again: t('It was used already, or it is too old. Start again in the terminal.'),
    question: t('Did you start this in your terminal?'),
    next: t('Go back to the terminal to continue. You can close this page.'),
    verb: t('Allow'),
    title: t('Sign in on the command line?'),
    text: t('It can then do all that you can, and create tokens and keys.'),
  },
};

/** Builds the consent form. `request` is the signed request that the app got from the server. */
export async function deviceConsent(session, kind, request) {
  const { check, allow, again, question, next, verb, title, text } = KINDS[kind];
  let device;
  try {
    device = await send('POST', drive(check), { Request: request });
  } catch (failure) {
    if (failure.status !== 404) {
      throw failure;
    }
    return outcome(t('This link has ended'), again);
  }
  const cancel = submit(t('Cancel'), '');
  const decide = async (_, pressed) => {
    if (pressed === cancel) {
      finish(
        outcome(t('Nothing was connected'), t('The device has no access to your files. You can close this page.')),
      );
    } else {
      if (kind === 'program') {
        await requireRecentSignIn(); // the command's sign-in is as old as that of this browser
      }
      await send('POST', drive(allow), { Request: request });
      finish(outcome(t('Your device is connected'), next));
    }
  };
  const card = pageCard(title, text, facts(session, device), warning(device, question),
    form([], [cancel, submit(verb)], decide));
  const finish = (result) => {
    history.replaceState(null, '', location.pathname); // a reload must not ask again
    card.replaceWith(result);
    result.closest('main').focus();
  };
  return card;
}

function facts({ Account, DisplayName }, { Name, Client, IsSameClient }) {
  return el('dl', { class: 'asking' }, el('dt', {}, t('Device')), el('dd', {}, el('bdi', {}, Name)),
    el('dt', {}, t('IP address')),
    el('dd', {}, ipAddress(Client), IsSameClient && el('small', {}, t('Same as this browser'))),
    el('dt', {}, t('Account')), el('dd', {}, DisplayName || Account));
}

function warning({ IsSameClient }, question) {
  return el('p', { class: 'notice' },
    el('b', {}, IsSameClient ? question : t('This device has another IP address than your browser.')),
    t('If this link came in a message, cancel: connecting would give its sender your files.'));
}

function outcome(title, text) {
  return pageCard(title, text, el('a', { class: 'button', href: '#devices' }, t('See your devices')));
}
