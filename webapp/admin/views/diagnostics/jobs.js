// The background jobs of this node.

import * as api from '../../api.js';
import { button } from '../../../shared/forms.js';
import { card, el, intro, pill, table } from '../../dom.js';
import { ago, at, count, ms } from '../../format.js';
import { host } from '../servers/table.js';

const REFRESH_MS = 5_000;

export const jobs = {
  title: 'Jobs',
  async show(view, { attempt, notify }) {
    const box = card('');
    view.replaceChildren(intro('Background work of this server, done in small steps.'), box);
    const refresh = async () => {
      const list = await api.get('jobs');
      box.replaceChildren(table('Jobs', [
        { title: 'Job', cell: (job) => [el('strong', {}, job.Name), el('p', { class: 'hint' }, job.Description)] },
        { title: 'State', cell: state },
        {
          title: 'Last run',
          kind: 'nowrap',
          has: (job) => job.RunsHere && job.LastRun,
          cell: (job) => el('span', { title: at(job.LastRun) }, `${ago(job.LastRun)}, ${ms(job.LastMs)}`),
        },
        {
          title: 'Next run',
          kind: 'nowrap',
          has: (job) => job.RunsHere,
          cell: (job) => el('span', { title: at(job.NextRun) }, job.Running ? 'now' : ago(job.NextRun)),
        },
        { title: 'Steps', kind: 'number', has: (job) => job.RunsHere && job.Steps, cell: (job) => count(job.Steps) },
        { title: 'Failures', kind: 'number', has: (job) => job.Failures, cell: (job) => count(job.Failures) },
        {
          title: 'Actions',
          spoken: true,
          kind: 'actions',
          has: (job) => job.RunsHere,
          cell: (job) => button('Run now', () => run(job), 'small', job.Name),
        },
      ], list, 'There are no jobs.'));
    };
    const run = (job) => attempt(() => runJob(job, { notify }).then(refresh));
    await refresh();
    const timer = setInterval(() => (box.contains(document.activeElement) ? null : attempt(refresh)), REFRESH_MS);
    return () => clearInterval(timer);
  },
};

export async function runJob({ Name }, { notify }) {
  await api.post(`jobs/${encodeURIComponent(Name)}/run`);
  notify(`${Name} is scheduled to run now.`);
}

function state(job) {
  if (!job.RunsHere) {
    return el('span', { class: 'soft' }, job.RunsOn ? `runs on ${host(job.RunsOn)}` : 'waits for the directory');
  }
  if (job.LastError) {
    return [pill('failed', 'bad'), el('p', { class: 'error' }, job.LastError)];
  }
  if (job.Progress) {
    const { Done, All, Units } = job.Progress;
    return [
      pill('running'),
      el('progress', { max: All || 1, value: Done, 'aria-label': `${job.Name}: progress` }),
      el('p', { class: 'hint' },
        Units === 'percent' ? `${count(Done)} %` : `${count(Done)} of ${count(All)} ${Units}`),
    ];
  }
  if (job.StepsInARow) {
    return pill(`running, ${count(job.StepsInARow)} steps`);
  }
  return el('span', { class: job.Running ? 'pill' : 'soft' }, job.Running ? 'running' : 'idle');
}
