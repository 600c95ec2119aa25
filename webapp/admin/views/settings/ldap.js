// LDAP and Active Directory: the settings, and what the job last found. People and groups are under Single sign-on.

import { exactTime, sentence } from '../../../shared/format.js';
import { VERBATIM, button, cancelButton, confirmAction, form, openDialog, submit } from '../../../shared/forms.js';
import { helpLink } from '../../../shared/help.js';
import { pause } from '../../../shared/poll.js';
import * as api from '../../api.js';
import { card, el, facts, intro } from '../../dom.js';
import { count } from '../../format.js';
import { DIALECTS, ldapForm } from './ldap-form.js';

const MAX_NAMES = 200; // that the server looks up at a time
const POLL = 500; // ms between two looks for the job's result
const MAX_POLLS = 60;

export const ldap = {
  title: 'LDAP',
  help: 'docs/administer/ldap.html',
  async show(view, tools) {
    const [{ Settings, Defaults, LastRun }, { Providers }] = await Promise.all(['ldap', 'providers'].map(api.get));
    const isOff = Providers.some(({ Kind, IsOff }) => Kind === 'ldap' && IsOff);
    const body = el('div');
    const edit = () => body.replaceChildren(ldapForm(Settings, Defaults, tools, () => compare(LastRun)));
    view.replaceChildren(
      el('div', { class: 'sign-on' },
        intro('People sign in with the name and password that they have in your company’s LDAP or Active Directory.',
          helpLink('docs/administer/ldap.html', 'How to set it up')),
        isOff
          && el('p', { class: 'notice bad' },
            'Signing in with LDAP is turned off. Check the settings, then save them to turn it on.'),
        card('Server', body), Settings && !isOff && peopleCard(LastRun, tools)),
    );
    if (Settings) {
      body.append(summary(Settings, edit, tools));
    } else {
      edit();
    }
  },
};

function summary({ Dialect, Url, BindDn, Base, AdministratorGroup, RequiredGroup }, edit, { notify, reload }) {
  const remove = () =>
    confirmAction('Remove the LDAP server?', 'Its people can no longer sign in, and all its links '
      + 'are deleted. Accounts, groups and files stay, and so do app passwords and keys.', 'Remove', async () => {
      await api.remove('providers/ldap');
      await reload();
      notify('The LDAP server is removed.');
    });
  return el('div', { class: 'stack' },
    facts([
      ['Kind', DIALECTS[Dialect].title],
      ['Address', Url],
      ['Bind DN', BindDn],
      ['Base', Base],
      ['Administrators', AdministratorGroup],
      ['May sign in', RequiredGroup ?? 'Every person below the base'],
    ]),
    el('div', { class: 'buttons' }, button('Change or test', edit), button('Remove', remove, '', 'the LDAP server')));
}

function peopleCard(run, tools) {
  const compareNow = () => tools.attempt(async () => {
    const hasEnded = await compare(run);
    await tools.reload();
    tools.notify(hasEnded ? 'The comparison has ended.' : 'The comparison is still running.');
  });
  const confirm = () =>
    confirmAction('Follow the server?', `${run.Problem} No files are deleted, but people who return to a group `
      + 'return as editors.', 'Remove access', async () => {
      await api.post('ldap/confirm', { Removal: run.Removal });
      compareNow();
    });
  return card('People',
    el('div', { class: 'stack' },
      el('p', {}, 'Every five minutes, accounts and groups follow the server, and people who have left are disabled. ',
        'Linked accounts and their groups are under ', el('a', { href: '#settings/sign-on' }, 'Single sign-on'), '.'),
      result(run),
      el('div', { class: 'buttons' }, run?.Removal && button('Confirm…', confirm), button('Compare now', compareNow),
        button('Find people', () => tools.attempt(() => findPeople(tools))))));
}

function result(run) {
  if (run?.Removal) {
    return el('p', { class: 'notice bad' },
      `The last comparison (${exactTime(run.At)}) has stopped, and removed nothing. ${run.Problem} `,
      'Confirm this if it is right. Otherwise correct the server or the settings.');
  }
  if (run?.Problem) {
    return el('p', { class: 'notice bad' },
      `The last comparison (${exactTime(run.At)}) disabled no account. ${sentence(run.Problem)}`);
  }
  return facts([
    ['Last comparison', run ? exactTime(run.At) : 'None yet'],
    ['People', run && count(run.People)],
    ['Groups', run && (run.Groups === 0 ? 'None, so members stay as they are' : count(run.Groups))],
  ]);
}

/** Starts the job, and resolves with whether a run has ended that is newer than `last`. */
async function compare(last) {
  await api.post('jobs/ldap/run');
  for (let polls = 0; polls < MAX_POLLS; polls++) {
    await pause(POLL);
    if ((await api.get('ldap')).LastRun?.At !== last?.At) {
      return true;
    }
  }
  return false;
}

/** Proposes the accounts that have a password, because that keeps their people from signing in with LDAP. */
async function findPeople({ notify }) {
  const local = (await api.get('accounts')).filter(({ HasPassword }) => HasPassword).slice(0, MAX_NAMES);
  const dialog = openDialog('Find people');
  dialog.show(
    form([
      el('p', {},
        'Some people may have an account here already. Find them on the LDAP server, then link each of them.'),
      el('label', { class: 'labelled' }, 'User names or e-mail addresses, one a line',
        el('textarea', { name: 'names', rows: 8, required: true, ...VERBATIM },
          local.map(({ Name }) => Name).join('\n'))),
    ], [cancelButton(dialog), submit('Find')], async ({ names }) => {
      const Names = names.split('\n').map((name) => name.trim()).filter(Boolean);
      const { NotFound } = await api.post('ldap/people', { Names });
      const missing = `The LDAP server does not have ${NotFound.join(', ')}.`;
      if (NotFound.length === Names.length) {
        throw new Error(missing);
      }
      dialog.close();
      window.addEventListener('hashchange', () => NotFound.length > 0 && notify(missing), { once: true });
      location.hash = '#settings/sign-on';
    }),
  );
}
