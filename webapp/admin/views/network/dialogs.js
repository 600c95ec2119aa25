// The dialogs that add and forget servers.

import { button, openDialog } from '../../../shared/forms.js';
import * as api from '../../api.js';
import { confirmByTyping } from '../../confirm.js';
import { el } from '../../dom.js';
import { host } from './servers.js';

export function addServer() {
  const dialog = openDialog('Add a server');
  const command = (text) => el('pre', { tabindex: 0 }, el('code', {}, `java -jar apidrive.war ${text}`));
  dialog.show(
    el('div', {}, el('p', {}, '1. On this server, with its settings, print a token:'), command('join-token')),
    el('div', {}, el('p', {}, '2. Start the new server with it:'), command('serve --url URL --join TOKEN')),
    el('p', {}, 'It appears here within seconds. Before you add the first one, read ',
      el('a', { href: '../docs/network.html' }, 'how to set up a network'), '.'),
    el('div', { class: 'buttons' }, button('Done', dialog.close)));
}

export async function forget(server, { notify, reload }) {
  const name = host(server.Url);
  if (await confirmByTyping({
    title: 'Forget this server?', button: 'Forget', word: name,
    text: `${name} will be removed from the list of every server. `
      + 'Chunks that have no other copy stay lost unless it comes back with them.',
  })) {
    await api.remove(`network/servers/${server.Id}`);
    await reload();
    notify(`${name} is forgotten.`);
  }
}
