// The servers of the directory: their parts, past failovers, and the planned switch. All from the route `directory`.

import { timeOfDay } from '../../../shared/format.js';
import { button, cancelButton, form, openDialog, select, submit } from '../../../shared/forms.js';
import * as api from '../../api.js';
import { isStorageServer, withCommands } from '../../directory.js';
import { el } from '../../dom.js';
import { at, date } from '../../format.js';
import { host } from './table.js';

const DAY = 86_400_000; // ms
const EVENTS = {
  failure: (name) => `${name} stopped answering`,
  restart: (name) => `${name} was restarted`,
  switch: (name) => `an administrator asked ${name} to hand over`,
  stop: (name) => `${name} was shut down`,
  drain: (name) => `${name} was emptied`,
  damage: (name) => `the copy on ${name} had a damaged page`,
};

/** How many machines may fail now, the button for a switch, and the failovers. */
export function directoryCard(directory, tools) {
  if (isStorageServer(directory)) {
    return null;
  }
  const { Summary, Servers, Failovers } = directory;
  return el('section', { class: 'card failover' },
    el('div', { class: 'head' }, el('h2', {}, 'If a machine fails'),
      Servers.length > 1 && button('Switch primary', () => tools.attempt(() => switchPrimary(tools)))),
    el('p', {}, withCommands(Summary)),
    Failovers.length > 0
      && [
        el('h3', {}, 'Past failovers'),
        el('ul', {}, Failovers.map((failover) => el('li', { title: at(failover.At) }, inWords(failover)))),
      ]);
}

/** The last failover in words, if it was within a day. */
export function recentFailover({ Failovers: [last] }) {
  return last && Date.now() - new Date(last.At).getTime() < DAY ? inWords(last) : null;
}

function inWords({ At, From, To, Reason }) {
  const time = new Date(At);
  const day = date(At) === 'yesterday' ? 'Yesterday' : `On ${date(At)}`;
  const when = time.toDateString() === new Date().toDateString() ? 'At' : `${day} at`;
  const outcome = From === To ? 'it carried on as the primary' : `${host(To)} took over`;
  return `${when} ${timeOfDay(At)}, ${EVENTS[Reason](host(From))}; ${outcome}.`;
}

async function switchPrimary({ notify }) {
  const { Servers } = await api.get('directory');
  const primary = host(Servers.find(({ Part }) => Part === 'primary').Url);
  const successors = Servers.filter(({ CanTakeOver }) => CanTakeOver);
  if (successors.length === 0) {
    throw new Error(`No standby is up to date, so ${primary} must stay the primary for now.`);
  }
  const dialog = openDialog('Switch the primary?');
  const progress = el('p', { role: 'status' });
  dialog.show(form([
    el('p', {}, `${primary} hands the directory over to a standby, and becomes a standby itself. `
      + 'Requests wait for a moment, and nothing is lost.'),
    select('New primary', 'to', successors.map(({ Id, Url }) => [Id, host(Url)])),
    progress,
  ], [cancelButton(dialog), submit('Switch')], async ({ to }, pressed) => {
    const cancel = /** @type {HTMLButtonElement} */ (pressed.previousElementSibling);
    cancel.disabled = true; // a switch cannot be called back
    progress.textContent = `${primary} is handing over. This takes a few seconds…`;
    try {
      const { Url } = await api.post('directory/switch', { To: to });
      dialog.close();
      notify(`${host(Url)} is the primary now.`);
    } finally {
      cancel.disabled = false;
      progress.textContent = '';
    }
  }));
}
