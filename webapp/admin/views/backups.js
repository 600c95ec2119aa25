// How the backups go, and their restore points. The address names a folder in a point: #backups/12/ada/photos/

import { sentence } from '../../shared/format.js';
import { button, errorLine } from '../../shared/forms.js';
import { poll } from '../../shared/poll.js';
import * as api from '../api.js';
import { withCommands } from '../directory.js';
import { card, el, facts, meter, table } from '../dom.js';
import { at, bytes, plural } from '../format.js';
import { morphChildren } from '../morph.js';
import { pollStatus } from '../poll-status.js';
import { showFolder } from './backups/browse.js';
import { editPlan, targetName } from './backups/plan.js';
import { restoresCard } from './backups/restores.js';

const INTERVAL = 2_000; // ms

export const backups = {
  title: 'Backups',
  help: 'docs/administer/backup.html',
  icon: 'backups',
  show: (view, tools) => (tools.place ? showFolder(view, tools) : showPlan(view, tools)),
};

async function showPlan(view, { attempt, reload }) {
  const { status, onEnd } = pollStatus(attempt);
  const live = el('div');
  const points = el('div');
  let plan;
  let listedFor; // the target is asked only when a backup has ended
  const backUp = () => attempt(() => api.post('backup-plan/runs').then(load));
  const load = async () => {
    const [fresh, { Restores }] = await Promise.all([api.get('backup-plan'), api.get('restore-points/restores')]);
    plan = fresh;
    morphChildren(live, [planCard(plan, () => editPlan(plan, reload), backUp), restoresCard(Restores)]);
    const state = JSON.stringify([plan.Target, plan.LastGood, plan.IsWanted]);
    if (plan.Target && state !== listedFor) {
      listedFor = state;
      if (!points.hasChildNodes()) {
        points.append(card('Restore points', el('p', { class: 'soft' }, 'Reading the list…')));
      }
      api.get('restore-points').then(pointsTable, errorLine)
        .then((content) => state === listedFor && points.replaceChildren(card('Restore points', content)));
    }
  };
  await load();
  view.replaceChildren(el('div', { class: 'head' }, el('h1', {}, 'Backups'), status),
    el('div', { class: 'backups' }, live, points));
  return poll(load, INTERVAL, onEnd('backups'));
}

function planCard(plan, edit, backUp) {
  const { LastGood, Running, Target } = plan;
  const isScheduled = plan.Maker === 'schedule';
  const isNew = !Target && !LastGood && plan.Maker === 'command';
  const progress = Running?.TotalBytes
    ? meter(Running.Bytes, Running.TotalBytes, `Backing up: ${bytes(Running.Bytes)} of ${bytes(Running.TotalBytes)}`)
    : el('p', { role: 'status' },
      Running ? 'Backing up folders and accounts…' : 'A backup is waiting for its server…');
  return card(plan.Reason,
    el('div', { class: 'stack' },
      !plan.IsOk && el('p', { class: 'warn', 'data-key': 'advice' }, withCommands(sentence(plan.Advice))),
      (LastGood || Target) && facts([
        ['Last good backup', LastGood && `${at(LastGood.Time)}, point ${LastGood.Point} in ${LastGood.Location}`],
        ['Place', Target && targetName(Target)],
        ['Schedule', isScheduled ? `Every day at ${plan.Time} (${plan.Zone})` : 'Off'],
        ['Kept', isScheduled ? `${plan.Daily} daily, ${plan.Weekly} weekly, ${plan.Monthly} monthly` : null],
        ['Sample read back', plan.SampledAt && at(plan.SampledAt)],
      ]), plan.IsWanted && progress,
      el('div', { class: 'row', 'data-key': `actions ${plan.Maker} ${plan.IsWanted}` },
        button(isNew ? 'Set up backups' : 'Change', edit, isNew ? 'primary' : ''),
        isScheduled && !plan.IsWanted && button('Back up now', backUp, 'primary'))));
}

const pointsTable = ({ Points }) =>
  table('Restore points', [
    { title: 'Point', cell: ({ Point }) => String(Point) },
    { title: 'Time', cell: ({ Time }) => at(Time) },
    { title: 'Size', kind: 'number spread', cell: ({ Bytes }) => bytes(Bytes) },
    { title: 'Missing', has: ({ Missing }) => Missing > 0, cell: ({ Missing }) => plural(Missing, 'file') },
    {
      title: 'Actions',
      spoken: true,
      kind: 'actions',
      cell: ({ Point, HasFiles }) => (HasFiles
        ? el('a', { href: `#backups/${Point}/`, 'aria-label': `Browse restore point ${Point}` }, 'Browse')
        : el('span', {}, 'Needs ', el('code', {}, 'apidrive export'))),
    },
  ], Points, 'There is no restore point yet.');
