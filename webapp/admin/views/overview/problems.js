// Finds what needs attention. A problem is {key, kind, state, title, text, note, progress, actions}: `kind` is "bad"
// for an outage, `state` is the short form for the first line, and an action is a label with a function or an address.

import { sentence } from '../../../shared/format.js';
import * as api from '../../api.js';
import { withCommands } from '../../directory.js';
import { el } from '../../dom.js';
import { bytes, date, plural } from '../../format.js';
import { icon } from '../../icons.js';
import { freeDeleted } from '../files.js';
import { runJob } from '../diagnostics/jobs.js';
import { missingCopies } from '../servers/copies.js';
import { addServer, forget } from '../servers/dialogs.js';
import { host } from '../servers/table.js';
import { edit } from '../people/dialogs.js';
import { isFailing } from '../settings/mail.js';
import { directoryAway, directoryWarnings, localProblem } from './directory.js';

const NEARLY_FULL = 0.9;
const RECENT_SAMPLES = 60; // five minutes
const FAILED_SAMPLES = 6; // a busy server refuses requests now and then, and clients retry them
const PUBLIC_SPACES = ['public', 'sos', 'dtfc', 'hifadhi']; // they have no account
const NAMED_STORES = 3;
const STORAGE_GUIDE = [['What to do', '../docs/storage.html#when-a-store-fails']];
const REPAIRS = ['Show repairs', '#diagnostics/repair'];
const list = new Intl.ListFormat('en-GB');

/** Returns the problems, the gravest first. A source that has not answered is missing from the first argument. */
export function problemsOf(
  { directory, here, repair, storage, stores, mail, ldap,
    servers = [], jobs = [], spaces = [], owners = [], samples = [], setup = [] },
  failures, tools,
) {
  const away = servers.filter(({ State }) => State === 'dead' || State === 'suspect');
  const outage = directory && directoryAway(directory);
  return [
    outage,
    failures.length > 0 && unchecked(failures, tools),
    stores?.UnreadableStripes > 0 && unreadable(stores.UnreadableStripes),
    storage?.DamagedChunks > 0 && damaged(storage.DamagedChunks),
    storage?.DamagedInlineFiles > 0 && damagedInline(storage.DamagedInlineFiles),
    ['low', 'full'].includes(storage?.Disk) && diskFull(storage.Disk === 'low' ? 'nearly full' : 'full', tools),
    ...away.map((server) => serverAway(server, away.length, tools)),
    here && repair && copies(repair, here),
    directory && localProblem(directory),
    ...(directory ? directoryWarnings(directory, jobs, storage?.UnsafeSettings ?? [], tools) : []),
    stores?.DegradedStripes > 0 && degraded(stores.DegradedStripes),
    stores?.FailingStores > 0 && storesFailing(stores),
    ...servers.filter(({ State, Slots }) => State === 'active' && isNearlyFull(Slots.Used, Slots.Total))
      .map((server) => serverFull(server, tools)),
    ...jobs.filter((job) => job.LastError && !outage).map((job) => jobFailed(job, tools)),
    !outage && samples.slice(-RECENT_SAMPLES).filter(({ Failures }) => Failures > 0).length >= FAILED_SAMPLES
      && requestsFailed(),
    here?.Mismatch && incompatible(here),
    here && here.State !== 'active' && notActive(here, tools),
    storage?.UnsafeSettings.length > 0 && unsafeDatabase(storage.UnsafeSettings),
    ...setup.map(setupMistake),
    mail?.Server && isFailing(mail) && mailFailed(mail.Failure),
    ldap?.Problem && ldapFailed(ldap.Problem),
    owners.length > 0 && keptForOthers(owners),
    ...spaces.filter((space) => isNearlyFull(space.Used, space.Quota)).map((space) => spaceFull(space, tools)),
    ...spaces.filter((space) => isNearlyFull(space.RowBytes, space.RowLimit)).map((space) => rowsFull(space, tools)),
  ].filter(Boolean);
}

export function problemItem({ key, kind = '', title, text, note, progress, actions }, { attempt }) {
  return el('li', { class: `card ${kind}`, 'data-key': key }, icon('warn'),
    el('div', {}, el('h2', {}, title), text ? el('p', {}, withCommands(text)) : null,
      note ? el('p', { class: 'hint' }, note) : null),
    el('div', { class: 'remedies' }, progress, actions.map(([label, action]) => (typeof action === 'string'
      ? el('a', { class: 'button', 'data-key': label, href: action }, label)
      : el('button', { class: 'button', type: 'button', 'data-key': label, click: () => attempt(action) }, label)))));
}

const isNearlyFull = (used, limit) => limit > 0 && used >= NEARLY_FULL * limit;

const fullness = (used, limit) => (used >= limit ? 'full' : 'nearly full');

const unchecked = (failures, { reload }) => ({
  key: 'unchecked', state: 'state unknown', title: 'The state of the drive is not known',
  text: `${sentence(failures[0].error.message)} Not checked: ${list.format(failures.map(({ subject }) => subject))}.`,
  actions: [['Try again', reload]],
});

const damaged = (chunks) => ({
  key: 'damaged', state: 'damaged data', title: `${plural(chunks, 'chunk is', 'chunks are')} damaged on this server`,
  text: 'A good copy on another server replaces a damaged one. If there is none, “apidrive fsck” names the files '
    + 'to upload again.',
  actions: [REPAIRS],
});

const damagedInline = (files) => ({
  key: 'damaged-inline', state: 'damaged data',
  title: `${plural(files, 'small file is', 'small files are')} damaged in the directory`,
  text: 'Small files are stored in the directory’s database, so no other server can repair them. “apidrive fsck” '
    + 'names the files to upload again.',
  actions: [],
});

const diskFull = (level, tools) => ({
  key: 'disk', state: `disk ${level}`, title: `The disk of this server is ${level}`,
  text: 'A server with a full disk refuses uploads, and the deletion of large folders may wait. Give its database '
    + 'more disk space, or delete large files and empty the trash.',
  actions: [['Show files', '#files'], ['Free deleted files', () => freeDeleted(tools)]],
});

const serverAway = (server, all, tools) => ({
  key: `away ${server.Id}`, state: `${plural(all, 'server', 'servers')} away`,
  title: `Server ${host(server.Url)} has been away`
    + (server.LastSeen === null ? ' for a while' : ` since ${date(Date.now() - 1_000 * server.LastSeen)}`),
  text: server.State === 'dead' ? 'Start it again. If it is lost for good, forget it.' : 'It has stopped answering.',
  actions: [server.State === 'dead' ? ['Forget it', () => forget(server, tools)] : ['Show servers', '#servers']],
});

function copies({ Copies, Heal }, { Members }) {
  const problem = missingCopies(Copies, Members)
    ?? (Heal.Failing > 0 && { title: `${plural(Heal.Failing, 'copy', 'copies')} could not be made yet` });
  return problem && {
    ...problem, key: 'copies', state: 'copies missing',
    actions: [Copies.Possible < Copies.Wanted ? ['Add a server', addServer] : REPAIRS],
  };
}

const unreadable = (stripes) => ({
  key: 'unreadable', state: 'files unreadable', title: `${plural(stripes, 'part', 'parts')} of files cannot be read`,
  text: 'Too many of their pieces are damaged, or in stores that do not work. Bring these stores back.',
  actions: STORAGE_GUIDE,
});

const degraded = (stripes) => ({
  key: 'degraded', state: 'pieces missing',
  title: `${plural(stripes, 'part of files lacks', 'parts of files lack')} a copy or piece`,
  text: 'The files can still be read. Repair needs a working store with room for each missing piece.',
  actions: STORAGE_GUIDE,
});

const storesFailing = ({ FailingStores, Stores }) => ({
  key: 'stores', state: `${plural(FailingStores, 'store', 'stores')} failing`,
  title: `${plural(FailingStores, 'store does', 'stores do')} not work`,
  text: Stores.slice(0, NAMED_STORES).map(({ Name, Space, FailingSince, Error: error }) => sentence(
    `“${Name}”${Space ? ` of ${Space}` : ''}, since ${date(FailingSince)}: ${error}`)).join(' '),
  actions: STORAGE_GUIDE,
});

const serverFull = ({ Id, Url, Slots: { Used, Total } }, tools) => ({
  key: `full ${Id}`, state: `server ${fullness(Used, Total)}`,
  title: `Server ${host(Url)} is ${fullness(Used, Total)}`,
  text: 'Delete files, add a server, or raise APIDRIVE_SLOTS if its disk has room.',
  actions: [['Free deleted files', () => freeDeleted(tools)], ['Add a server', addServer]],
});

const ldapFailed = (problem) => ({
  key: 'ldap', state: 'LDAP needs attention', title: 'People who have left the LDAP server are not being disabled',
  text: sentence(problem), actions: [['Show LDAP', '#settings/ldap']],
});

const jobFailed = (job, tools) => ({
  key: `job ${job.Name}`, state: 'a job failed', title: `The job “${job.Name}” failed`, text: sentence(job.LastError),
  actions: [['Run it again', () => runJob(job, tools)]],
});

const mailFailed = ({ To, Reason }) => ({
  key: 'mail', state: 'an e-mail failed', title: `The last e-mail, to ${To}, was not sent`, text: sentence(Reason),
  actions: [['Test e-mail', '#settings/mail']],
});

const unsafeDatabase = (settings) => ({
  key: 'database', state: 'unsafe database', title: 'A power cut can lose files on this server',
  text: `Turn on ${list.format(settings)} in the settings of its PostgreSQL.`,
  actions: [['Show database', '#diagnostics/database']],
});

const setupMistake = ({ Kind, State, Title, Text }) => ({
  key: `setup ${Kind}`, state: State, title: Title, text: Text,
  actions: [['What to do', '../docs/install.html#warnings-about-the-installation']],
});

const requestsFailed = () => ({
  key: 'requests', state: 'requests failed', title: 'Requests kept failing in the last five minutes',
  text: 'This server was too busy, or had an error that its log describes.',
  actions: [['Show requests', '#diagnostics/requests']],
});

const incompatible = ({ Mismatch }) => ({
  key: 'incompatible', state: 'a server is incompatible', title: 'A server is incompatible', text: sentence(Mismatch),
  actions: [['Show settings', '#settings/server']],
});

const notActive = ({ State }, { reload }) => ({
  key: 'state', state: State, title: `This server ${State === 'left' ? 'has' : 'is'} ${State}`,
  text: 'It stores no new files.',
  actions: [['Make it active', () => api.put('network/state', { State: 'active' }).then(reload)]],
});

const keptForOthers = (owners) => ({
  key: 'owners', state: 'space held for a lost directory',
  title: `Space is held for ${plural(owners.length, 'directory that does', 'directories that do')} not answer`,
  actions: [['Show servers', '#servers']],
});

const spaceFull = ({ Name, Used, Quota }, tools) => ({
  key: `space ${Name}`, state: `a space is ${fullness(Used, Quota)}`,
  title: `The space “${Name}” is ${fullness(Used, Quota)}`,
  text: `It uses ${bytes(Used)} of ${bytes(Quota)}.`,
  actions: [makeRoom(Name, tools)],
});

const rowsFull = ({ Name, RowBytes, RowLimit }, tools) => ({
  key: `rows ${Name}`, state: `a space is ${fullness(RowBytes, RowLimit)}`,
  title: `The space “${Name}” has ${RowBytes >= RowLimit ? 'no' : 'little'} room for more files`,
  text: `Its names, versions, links and recent changes take ${bytes(RowBytes)} of ${bytes(RowLimit)}. `
    + 'This room depends on the storage limit.',
  actions: [makeRoom(Name, tools), ['What to do', '../docs/limits.html#the-rows-of-a-space']],
});

const makeRoom = (name, tools) => (PUBLIC_SPACES.includes(name) ? ['Show files', `#files/${name}/`]
  : ['Change the limit', async () => {
    const all = await api.get('accounts');
    await edit(all.find((one) => one.Name === name), all.filter((one) => !one.IsGroup), tools);
  }]);
