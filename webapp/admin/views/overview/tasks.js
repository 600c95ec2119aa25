// What an administrator should do although the drive may be healthy, in the form of problems.js.

import { alertTitle } from '../../../shared/alerts.js';
import { openUndo } from '../../../shared/rewind/undo.js';
import * as api from '../../api.js';
import { ago, bytes, count, plural } from '../../format.js';
import { edit } from '../people/dialogs.js';

const NEARLY_FULL = 0.9;
const PUBLIC_SPACES = ['public', 'sos', 'dtfc', 'hifadhi']; // they have no account

/** Returns the tasks, the most urgent first. */
export const tasksOf = ({ setup = [], owners = [], spaces = [] }, tools) => [
  ...setup.map(setupMistake),
  ...(owners.length > 0 ? [keptForOthers(owners)] : []),
  ...spaces.filter((space) => isNearlyFull(space.Used, space.Quota)).map((space) => spaceFull(space, tools)),
  ...spaces.filter((space) => isNearlyFull(space.FileCount, space.MaxFiles)).map(manyFiles),
];

const isNearlyFull = (used, limit) => limit > 0 && used >= NEARLY_FULL * limit;

const fullness = (used, limit) => (used >= limit ? 'full' : 'nearly full');

/** An alert comes before all other problems, because the damage may be going on. */
export const alertTask = (alert, tools) => ({
  key: `alert ${alert.Id}`,
  title: alertTitle(alert),
  text: `It began ${ago(alert.Since)}. Nothing was blocked.`,
  actions: [
    ['Stop and undo', () => openUndo({ actor: alert.Actor, since: alert.Since, disconnect: true })],
    ['Dismiss', () => api.remove(`alerts/${alert.Id}`).then(tools.reload)],
  ],
});

const setupMistake = ({ Kind, Title, Text }) => ({
  key: `setup ${Kind}`,
  title: Title,
  text: Text,
  actions: [['What to do', '../docs/operate/troubleshooting.html#warnings-about-the-installation']],
});

const keptForOthers = (owners) => ({
  key: 'owners',
  title: `Data is kept for ${plural(owners.length, 'other drive that does', 'other drives that do')} not answer`,
  actions: [['Show servers', '#servers']],
});

const spaceFull = ({ Name, DisplayName, Used, Quota }, tools) => ({
  key: `space ${Name}`,
  title: `The storage of “${DisplayName}” is ${fullness(Used, Quota)}`,
  text: `It uses ${bytes(Used)} of ${bytes(Quota)}.`,
  actions: [makeRoom(Name, tools)],
});

const manyFiles = ({ Name, DisplayName, FileCount, MaxFiles }) => ({
  key: `files ${Name}`,
  title: `“${DisplayName}” has ${FileCount >= MaxFiles ? 'no' : 'little'} room for more files`,
  text: `It has ${count(FileCount)} files, folders and versions, and may have ${count(MaxFiles)}.`,
  actions: [['Raise the limit', '#settings/rules']],
});

const makeRoom = (name, tools) => (PUBLIC_SPACES.includes(name)
  ? ['Show files', `#files/${name}/`]
  : ['Change the limit', async () => {
    const all = await api.get('accounts');
    await edit(all.find((one) => one.Name === name), tools);
  }]);
