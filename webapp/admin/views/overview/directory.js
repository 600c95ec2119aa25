// The problems of the directory, in the form of problems.js. The server chooses their words.

import { sentence } from '../../../shared/format.js';
import { isStorageServer } from '../../directory.js';
import { ago } from '../../format.js';
import { runJob } from '../diagnostics/jobs.js';

const DUMP_JOB = 'directory-dump';
const GUIDE = ['What to do', '../docs/operations.html#when-the-directory-is-away'];
const ALERTS = ['What to do', '../docs/operations.html#warnings-about-the-directory'];
const list = new Intl.ListFormat('en-GB');

/** The problem that hides all others: no file can be read. False while the directory is up. */
export function directoryAway(directory) {
  if (directory.State === 'up' || isStorageServer(directory)) {
    return false;
  }
  const { Reason, Advice, Hosts, Servers, DumpedAt } = directory;
  return {
    key: 'directory', kind: 'bad', state: 'directory unavailable', title: 'Files and accounts are unavailable',
    text: [Reason, Advice].join(' '), actions: [GUIDE],
    note: [Hosts.length > 0 && `${Servers.length > 0 ? 'Its last primary' : 'Its database'}: ${list.format(Hosts)}.`,
      DumpedAt && `Last known dump: ${ago(DumpedAt)}.`].filter(Boolean).join(' '),
  };
}

/** A failure of this server's own PostgreSQL for the directory. Without a majority, it only lacks a primary. */
export const localProblem = ({ State, LocalProblem }) => State !== 'no-majority' && LocalProblem && {
  key: 'local', state: 'a copy of the names is missing',
  title: 'The copy of the directory on this server does not work',
  text: sentence(LocalProblem), note: 'The server keeps trying. Its log has the details.', actions: [ALERTS],
};

/** The warnings about a directory that is up. `others` are the settings that another problem already names. */
export function directoryWarnings({ Safety }, jobs, others, tools) {
  const dumpJob = jobs.find(({ Name, RunsHere }) => Name === DUMP_JOB && RunsHere);
  return (Safety?.Warnings ?? []).filter(({ Kind }) => Kind !== 'unsafe' || others.length === 0)
    .map(({ Kind, State, Title, Text }) => ({
      key: `directory ${Kind}`, state: State, title: Title, text: Text,
      actions: [Kind === 'dump' && dumpJob ? ['Dump now', () => runJob(dumpJob, tools)] : ALERTS],
    }));
}
