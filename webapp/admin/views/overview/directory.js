// The problems of the directory, in the form of problems.js. The server chooses their words.

import { isStorageServer } from '../../directory.js';
import { ago } from '../../format.js';
import { runJob } from '../jobs.js';

const DUMP_JOB = 'directory-dump';
const GUIDE = ['What to do', '../docs/operations.html#when-the-directory-is-away'];
const ALERTS = ['What to do', '../docs/operations.html#warnings-about-the-directory'];
const list = new Intl.ListFormat('en-GB');

/** The problem that hides all others: no file can be read. False while the directory is up. */
export function directoryAway(directory) {
  if (directory.State === 'up' || isStorageServer(directory)) {
    return false;
  }
  const { Reason, Advice, Hosts, DumpedAt } = directory;
  return {
    key: 'directory', kind: 'bad', state: 'directory unavailable', title: 'Files and accounts are unavailable',
    text: [Reason, Advice].join(' '), actions: [GUIDE],
    note: [Hosts.length > 0 && `Its database: ${list.format(Hosts)}.`,
      DumpedAt && `Last known dump: ${ago(DumpedAt)}.`].filter(Boolean).join(' '),
  };
}

/** The warnings about a directory that is up. `others` are the settings that another problem already names. */
export function directoryWarnings({ Safety }, jobs, others, tools) {
  const dumpJob = jobs.find(({ Name, RunsHere }) => Name === DUMP_JOB && RunsHere);
  return (Safety?.Warnings ?? []).filter(({ Kind }) => Kind !== 'unsafe' || others.length === 0)
    .map(({ Kind, State, Title, Text }) => ({
      key: `directory ${Kind}`, state: State, title: Title, text: Text,
      actions: [Kind === 'dump' && dumpJob ? ['Dump now', () => runJob(dumpJob, tools)] : ALERTS],
    }));
}
