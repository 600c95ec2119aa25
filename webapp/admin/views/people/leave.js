// The dialog in which a person leaves. It shows beforehand what will happen, and what stands in the way.

import { VERBATIM, button, field, form, openDialog, option, select, submit } from '../../../shared/forms.js';
import * as api from '../../api.js';
import { el } from '../../dom.js';
import { bytes, plural } from '../../format.js';
import { ALSO_LOCKED } from './invite.js';

const PAUSE = 1_500; // ms between two questions whether the files are deleted

export async function leave(person, { reload, notify }) {
  const url = `accounts/${person.Name}/departure`;
  const [facts, all] = await Promise.all([api.get(url), api.get('accounts')]);
  const dialog = openDialog(`${person.DisplayName} leaves`);
  if (facts.IsLastAdministrator) {
    dialog.show(el('p', {}, 'This is the last administrator. Make another person an administrator first.'),
      el('div', { class: 'buttons' }, button('OK', dialog.close)));
    return;
  }
  const others = all.filter((one) => !one.IsGroup && !one.IsDisabled && one.Name !== person.Name);
  const managed = all.filter(({ Name }) => facts.LastManagerOf.includes(Name));
  const successor = select('Who takes the files over?', 'successor', [['', 'Choose a person'], ...pairs(others)]);
  const confirmation = field(`To delete the files, type ${person.Name}`, { name: 'confirmation', ...VERBATIM });
  const progress = el('p', { role: 'status', hidden: true },
    'The account is disabled. Its files are being deleted; keep this dialog open to delete the account too…');
  const fields = form([
    el('fieldset', {}, el('legend', {}, facts.HasFiles ? `The files (${bytes(person.Used)})` : 'The account'),
      choices(person, facts, others.length > 0)),
    successor, confirmation,
    ...managed.map((group) => select(`New manager of ${group.DisplayName}`, `manager:${group.Name}`,
      [['', 'Nobody: administrators run it'], ...pairs(others.filter(({ Name }) => group.Members.includes(Name)))])),
    el('ul', { class: 'effects' }, effects(person, facts).map((text) => el('li', {}, text))),
    option('Suspend what they have set up', { type: 'checkbox', name: 'distrusted' },
      'Choose this if they should not keep access through a link. Their links, shares and the members that they added '
      + `then wait for a manager’s review. ${ALSO_LOCKED}`),
    progress,
  ], [button('Cancel', dialog.close), submit('Let them leave', 'danger')], async (values) => {
    for (const { Name } of managed.filter((group) => values[`manager:${group.Name}`])) {
      await api.put(`accounts/${Name}/members/${values[`manager:${Name}`]}?role=manager`);
    }
    const request = { Files: values.files, Successor: values.successor, IsDistrusted: 'distrusted' in values };
    while (!(await api.post(url, request)).IsDeleted && values.files === 'delete' && fields.isConnected) {
      progress.hidden = false;
      await new Promise((resolve) => {
        setTimeout(resolve, PAUSE);
      });
    }
    const isFinished = fields.isConnected;
    dialog.close();
    await reload();
    notify(outcome(person, isFinished ? values.files : 'keep', others.find(({ Name }) => Name === values.successor)));
  });
  const update = () => {
    const { value } = [...fields.elements.files].find(({ checked }) => checked);
    need(successor, value === 'hand-over');
    need(confirmation, value === 'delete' && facts.HasFiles);
  };
  fields.elements.confirmation.pattern = person.Name.replaceAll('.', '\\.');
  fields.addEventListener('change', update);
  update();
  dialog.show(fields);
}

const pairs = (people) => people.map(({ Name, DisplayName }) =>
  [Name, DisplayName === Name ? Name : `${DisplayName} (${Name})`]);

function need(label, isNeeded) {
  label.hidden = !isNeeded;
  Object.assign(label.control, { required: isNeeded, disabled: !isNeeded });
}

/** The first one that is possible and destroys no file is chosen. */
function choices({ Name, DisplayName }, { HasFiles, IsEncrypted, HasObjectLock, LastKeyOf }, hasOthers) {
  const lastKey = LastKeyOf.length > 0 && `Not possible yet: only ${DisplayName} has the key of the encrypted files `
    + `of ${LastKeyOf.join(', ')}. Another member must get the key from them first.`;
  const obstacle = lastKey || (IsEncrypted && `Not possible: only ${DisplayName} has the key of these files.`)
    || (!hasOthers && 'Not possible: there is no other person.');
  const choice = (value, label, hint, isImpossible, checked) =>
    option(label, { type: 'radio', name: 'files', value, disabled: Boolean(isImpossible), checked }, hint);
  return [
    HasFiles && choice('hand-over', 'Hand them over, and delete the account', obstacle
      || `They become the group “Files of ${DisplayName}”, with their versions, trash and shares. Links keep their `
        + `address, and the group keeps the name ${Name}.`, obstacle, !obstacle),
    choice('keep', HasFiles ? 'Keep them in the disabled account' : 'Keep it, disabled',
      HasFiles && 'Links to these files stop working. You can hand the files over later.', false,
      Boolean(HasFiles ? obstacle : lastKey)),
    choice('delete', HasFiles ? 'Delete them with the account' : 'Delete it', lastKey || (HasFiles
      ? `You cannot undo this.${HasObjectLock ? ' It fails while an object lock protects a file.' : ''}`
      : 'It has no files.'), lastKey, !HasFiles && !lastKey),
  ];
}

function effects({ DisplayName, IsAdministrator, Provider }, { Credentials, GroupShares, Stores }) {
  return [
    `${DisplayName} is signed out everywhere, and the password ends`
      + `${Credentials > 0 ? `, with ${plural(Credentials, 'device or key', 'devices and keys')}` : ''}.`,
    Provider && `They cannot sign in here again, even if ${Provider} still has them.`,
    GroupShares > 0 && `Groups keep ${plural(GroupShares, 'link or share', 'links and shares')} that they made.`,
    IsAdministrator && 'Tokens, invitations and stores that they set up as an administrator wait for your review.',
    Stores > 0 && `They added ${plural(Stores, 'store', 'stores')}, such as a computer or a cloud account. Keep `
      + 'these reachable until the files there have moved to the servers.',
  ].filter(Boolean);
}

function outcome({ DisplayName }, files, successor) {
  if (files === 'hand-over') {
    return `${DisplayName} has left. ${successor.DisplayName} finds the files under Groups.`;
  }
  return `The account of ${DisplayName} is ${files === 'keep' ? 'disabled' : 'deleted'}.`;
}
