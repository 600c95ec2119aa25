// The dialogs that add and forget servers.

import { cancelButton, copyField, doneButton, form, isLoopback, openDialog, option,
  submit } from '../../../shared/forms.js';
import { helpLink } from '../../../shared/help.js';
import * as api from '../../api.js';
import { confirmByTyping } from '../../confirm.js';
import { el } from '../../dom.js';
import { host } from './table.js';

export async function addServer() {
  const [{ Url }, { Name, Closed }] = await Promise.all([api.get('node'), api.get('network')]);
  const dialog = openDialog('Add a server');
  const warning = isLoopback(Url)
    && el('p', { class: 'notice' },
      `Other machines cannot reach this server at ${Url}. To add one, first restart this server with `, ...address(),
      '.');
  if (!Closed) {
    dialog.show(
      el('p', {}, 'This network is open, so a new server needs no token. Read ',
        helpLink('docs/operate/open-network.html', 'how to join an open network'), '.'),
      warning,
      copyField('Command', `java -jar apidrive.war serve --open-network true --network ${Name} --join ${Url}`,
        'primary'),
      doneButton(dialog),
    );
    return;
  }
  dialog.show(
    form([
      el('p', {}, 'A new server joins with a token. Before you add the first one, read ',
        helpLink('docs/operate/add-server.html', 'how to add a server'), '.'),
      warning,
      option('Storage only', { type: 'checkbox', name: 'storage' },
        'It stores copies, but cannot open private files. People cannot sign in there.'),
    ], [cancelButton(dialog), submit('Create token')], async (values) => {
      const { Token } = await api.post('join-tokens', { Role: 'storage' in values ? 'storage' : 'full' });
      dialog.show(
        el('p', {}, 'Run this on the new server within an hour. It works once, and is not shown again.'),
        copyField('Command', `java -jar apidrive.war serve --join ${Token}`, 'primary'),
        el('p', {}, 'On another machine, add ', ...address(), `. It must be able to reach this server at ${Url}.`),
        doneButton(dialog),
      );
    }),
  );
}

const address = () => [el('code', {}, '--host 0.0.0.0'), ' and ', el('code', {}, '--url'), ' with its address'];

export async function forget(server, { notify, reload }) {
  const name = host(server.Url);
  if (
    await confirmByTyping({
      title: 'Forget this server?',
      button: 'Forget',
      word: name,
      text: `${name} will be removed from the list of every server. `
        + 'Chunks that have no other copy stay lost unless it comes back with them.',
    })
  ) {
    await api.remove(`network/servers/${server.Id}`);
    await reload();
    notify(`${name} is forgotten.`);
  }
}
