// Shows the server's health checks. A problem is {key, kind, title, text, note, progress, actions}: `kind` is "bad"
// for a critical one, and an action is a label with a function or an address. The server chooses all other words.

import { sentence } from '../../../shared/format.js';
import * as api from '../../api.js';
import { withCommands } from '../../directory.js';
import { el, table } from '../../dom.js';
import { ago, span } from '../../format.js';
import { icon } from '../../../shared/icons.js';
import { runJob } from '../diagnostics/jobs.js';
import { freeDeleted } from '../files.js';
import { missingCopies } from '../servers/copies.js';
import { addServer, forget } from '../servers/dialogs.js';

const REPAIRS = ['Show repairs', '#diagnostics/repair'];
const SERVERS = ['Show servers', '#servers'];
const PILLS = { ok: 'pill', warning: 'pill warm', unknown: 'pill faint', critical: 'pill bad' };
const list = new Intl.ListFormat('en-GB');

/** Returns a problem for each check that has not passed. A source that has not answered is missing from `known`. */
export function problemsOf(checks, known, tools) {
  const { directory, here, repair } = known;
  return checks.filter(({ Result }) => Result !== 'ok').map((check) => ({
    key: check.Name,
    kind: check.Result === 'critical' ? 'bad' : '',
    title: check.Reason,
    text: check.Advice,
    note: check.Name === 'directory' ? directory && whereabouts(directory) : reporters(check),
    progress: check.Name === 'copies' && here && repair ? missingCopies(repair.Copies, here.Members)?.progress : null,
    actions: [
      ...actionsOf(known, tools)[check.Name] ?? [],
      ['What to do', `../docs/operate/health.html#${check.Name}`],
    ],
  }));
}

/** The problem that the page could not get the checks. */
export const unchecked = (error, { reload }) => ({
  key: 'unchecked',
  title: 'The state of the drive is not known',
  text: sentence(error.message),
  actions: [['Try again', reload]],
});

export function problemItem({ key, kind = '', title, text, note, progress, actions }, { attempt }) {
  return el('li', { class: `card ${kind}`, 'data-key': key }, icon('warn'),
    el('div', {}, el('h2', {}, title), text ? el('p', {}, withCommands(text)) : null,
      note ? el('p', { class: 'hint' }, note) : null),
    el('div', { class: 'remedies' }, progress, actions.map(([label, action]) => (typeof action === 'string'
      ? el('a', { class: 'button', 'data-key': label, href: action }, label)
      : el('button', { class: 'button', type: 'button', 'data-key': label, click: () => attempt(action) }, label))
    )));
}

/** All checks with their ages, folded away. */
export const checksCard = (checks) =>
  el('details', { class: 'card checks', 'data-key': 'checks' }, el('summary', {}, 'What was checked'),
    table('Checks', [
      { title: 'Result', cell: ({ Result }) => el('span', { class: PILLS[Result] }, Result) },
      {
        title: 'Found',
        kind: 'reason',
        cell: ({ Reason, AgeSeconds }) =>
          el('div', {}, Reason,
            el('span', { class: 'soft' }, AgeSeconds === 0 ? ' · now' : ` · ${span(AgeSeconds)} ago`)),
      },
    ], checks, '', ({ Name }) => Name));

/** The buttons that settle a check, for the checks that have any. */
function actionsOf({ here, repair, servers = [] }, tools) {
  const dead = servers.filter(({ State }) => State === 'dead');
  const free = ['Free deleted files', () => freeDeleted(tools)];
  const add = ['Add a server', addServer];
  const activate = ['Make it active', () => api.put('network/state', { State: 'active' }).then(tools.reload)];
  const confirmDate = () =>
    api.post('clock/confirm', { Now: new Date().toISOString() })
      .then(() => tools.notify('The drive goes by the calendar again.'));
  return {
    disk: [['Show files', '#files'], free],
    slots: [free, add],
    servers: [dead.length === 1 ? ['Forget it', () => forget(dead[0], tools)] : SERVERS],
    reports: [SERVERS],
    chunks: [REPAIRS],
    copies: [repair && repair.Copies.Possible < repair.Copies.Wanted ? add : REPAIRS],
    clock: [['The date is right', confirmDate]],
    dump: [['Dump now', () => runJob({ Name: 'directory-dump' }, tools)]],
    jobs: [['Show jobs', '#diagnostics/jobs']],
    requests: [['Show requests', '#diagnostics/requests']],
    membership: [here && here.State !== 'active' ? activate : SERVERS],
    database: [['Show database', '#diagnostics/database']],
    backup: [['Show backups', '#backups']],
    'object-store': [['Show object store', '#settings/object-store']],
    mail: [['Test e-mail', '#settings/mail']],
    ldap: [['Show LDAP', '#settings/ldap']],
  };
}

const reporters = ({ Servers, Reason }) =>
  Servers.some((server) => !Reason.includes(server)) && `Reported by ${list.format(Servers)}.`;

const whereabouts = ({ Hosts, Servers, DumpedAt }) =>
  [
    Hosts.length > 0 && `${Servers.length > 0 ? 'Its last primary' : 'Its database'}: ${list.format(Hosts)}.`,
    DumpedAt && `Last known dump: ${ago(DumpedAt)}.`,
  ].filter(Boolean).join(' ');
