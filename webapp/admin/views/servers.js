// The servers of the network with their slots, and the state of this one.

import * as api from '../api.js';
import { card, el, onAction } from '../dom.js';
import { morphChildren } from '../morph.js';
import { button } from '../../shared/forms.js';
import { poll } from '../../shared/poll.js';
import { pollStatus } from '../poll-status.js';
import { plural } from '../format.js';
import { copiesCard, copiesUnknown } from './servers/copies.js';
import { addServer, forget } from './servers/dialogs.js';
import { directoryCard } from './servers/directory.js';
import { countServers, fetchServers } from './servers/members.js';
import { joinForm, ownState } from './servers/own.js';
import { slotCards } from './servers/slots.js';
import { ServerTable } from './servers/table.js';
import { silentCard } from './servers/unreachable-owners.js';

const POLL_MS = 2_000;
const SLOW_POLL_MS = 10_000;

export const servers = {
  title: 'Servers',
  help: 'docs/operate/add-server.html',
  icon: 'server',
  async show(view, tools) {
    const { attempt, notify } = tools;
    const node = await api.get('node');
    const table = new ServerTable(() => attempt(refresh));
    const { status, onEnd } = pollStatus(attempt);
    const box = {
      copies: el('div'),
      silent: el('div'),
      count: el('h2'),
      servers: el('div'),
      directory: el('div'),
      state: el('div'),
      slots: el('div'),
    };
    let known = new Map(); // servers by their id
    let list = { servers: [], next: null };
    let risk = { Servers: [] };
    let mostLeft = 0; // chunks, since the drain began or the page was opened

    /** Reloads the values that change every second. */
    const refresh = async () => {
      const [here, repair, directory] = await Promise.all(
        [api.get('network'), api.get('network/repair'), api.get('directory'), table.load()],
      )
        .catch((error) => {
          morphChildren(box.copies, [copiesUnknown(error)]);
          throw error;
        });
      table.rows.forEach((server) => known.set(server.Id, server));
      list = table.isAll
        ? { servers: table.rows, next: null }
        : { ...list, servers: list.servers.map(({ Id }) => known.get(Id)) };
      morphChildren(box.copies, [copiesCard(repair.Copies, here.Members)]);
      morphChildren(box.count, [countServers(list, here)]);
      morphChildren(box.servers, table.draw(node, risk.Servers, directory));
      morphChildren(box.directory, [directoryCard(directory, tools)]);
      mostLeft = repair.Drain.Draining ? Math.max(mostLeft, repair.Drain.Left) : 0;
      morphChildren(box.state, ownState(here, node, repair.Drain, mostLeft));
    };

    /** Reloads the values that take the server longer to compute. */
    const refreshRisk = async () => {
      const [all, lost, silent, here] = await Promise.all([
        fetchServers(),
        api.get('network/risk'),
        api.get('network/unreachable-owners'),
        api.get('network'),
      ]);
      list = all;
      known = new Map(all.servers.map((server) => [server.Id, server]));
      risk = lost;
      morphChildren(box.silent, [silentCard(silent, here.Closed)]);
    };

    const turnPage = (forward) => {
      table.turn(forward);
      return refresh();
    };
    const join = (urls) => attempt(async () => {
      const { Servers: results } = await api.post('network/join', { Urls: urls });
      const failed = results.filter((one) => one.Failure);
      if (failed.length === results.length) {
        throw new Error(failed.map((one) => `${one.Url}: ${one.Failure}`).join(' '));
      }
      await refresh();
      notify(
        [
          `${plural(results.length - failed.length, 'server has', 'servers have')} answered.`,
          ...failed.map((one) => `${one.Url}: ${one.Failure}`),
        ].join(' '),
      );
    });

    onAction(view, attempt, {
      state: async ({ state }) => {
        await api.put('network/state', { State: state });
        await refresh();
        notify(`This server is ${state}. The other servers will know within seconds.`);
      },
      forget: ({ id }) => forget(table.rows.find((server) => server.Id === id), tools),
      'page-next': () => turnPage(true),
      'page-back': () => turnPage(false),
    });
    view.append(
      el('div', { class: 'head' }, el('h1', {}, 'Servers'), status),
      box.copies,
      box.silent,
      card('', el('div', { class: 'head' }, box.count, button('Add a server', () => attempt(addServer))), table.filter,
        box.servers),
      box.directory,
      el('div', { class: 'grid wide' }, card('This server', box.state),
        card('Join a network',
          el('p', { class: 'hint' }, 'One reachable server is enough: it provides the list of all the others.'),
          joinForm(join))),
      box.slots,
    );
    await attempt(refreshRisk);
    await attempt(refresh);
    await attempt(async () => box.slots.replaceChildren(...await slotCards()));
    const stops = [poll(refresh, POLL_MS, onEnd('often')), poll(refreshRisk, SLOW_POLL_MS, onEnd('seldom'))];
    return () => stops.forEach((stop) => stop());
  },
};
