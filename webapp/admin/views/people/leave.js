// The dialog in which a person leaves. It shows beforehand what will happen, and what stands in the way.

import { VERBATIM, button, cancelButton, field, form, inputOf, openDialog, option,
  submit } from '../../../shared/forms.js';
import { linkList, linksOf } from '../../../shared/hand-over.js';
import { peoplePicker } from '../../../shared/people-picker.js';
import { pause } from '../../../shared/poll.js';
import * as api from '../../api.js';
import { el } from '../../dom.js';
import { bytes, plural } from '../../format.js';

const PAUSE = 1_500; // ms between two questions whether the files are deleted

export async function leave(person, { reload, notify }) {
  const url = `accounts/${person.Name}/departure`;
  const [facts, all, links] = await Promise.all([api.get(url), api.get('accounts'), linksOf(person.Name)]);
  const dialog = openDialog(`${person.DisplayName} leaves`);
  if (facts.IsLastAdministrator) {
    dialog.show(el('p', {}, 'This is the last administrator. Make another person an administrator first.'),
      el('div', { class: 'buttons' }, button('OK', dialog.close)));
    return;
  }
  const others = all.filter((one) => !one.IsGroup && !one.IsDisabled && one.Name !== person.Name);
  const managed = all.filter(({ Name }) => facts.LastManagerOf.includes(Name));
  const successor = peoplePicker('Who takes over?', { name: 'successor' }, { among: others });
  const managers = managed.map((group) =>
    peoplePicker(`New manager of ${group.DisplayName}`, { name: `manager:${group.Name}` }, {
      among: others.filter(({ Name }) => group.Members.includes(Name)),
      hint: 'If you leave it empty, administrators run the group.',
    })
  );
  const confirmation = field(`To delete the files, type ${person.Name}`, { name: 'confirmation', ...VERBATIM });
  const allLinks = linkList('Links that the successor takes over', links);
  const groupLinks = linkList('Links that their groups take over', links.filter(({ Space }) => Space !== person.Name));
  const linksFor = (files) => (files === 'hand-over' ? allLinks : groupLinks);
  const linkBox = el('div', { hidden: links.length === 0 });
  const progress = el('p', { role: 'status', hidden: true },
    'The account is disabled. Its files are being deleted; keep this dialog open to delete the account too…');
  const fields = form([
    el('fieldset', {}, el('legend', {}, facts.HasFiles ? `The files (${bytes(person.Used)})` : 'The account'),
      choices(person, facts, others.length > 0)),
    successor.element,
    confirmation,
    ...managers.map(({ element }) => element),
    linkBox,
    el('ul', { class: 'consequences' }, effects(person, facts).map((text) => el('li', {}, text))),
    progress,
  ], [cancelButton(dialog), submit('Let them leave', 'danger')], async (values) => {
    const heir = values.files === 'hand-over' ? await successor.chosen() : null;
    const chosen = await Promise.all(managers.map((picker) => (picker.value() ? picker.chosen() : null)));
    for (const [index, manager] of chosen.entries()) {
      if (manager) {
        await api.put(`accounts/${managed[index].Name}/members/${manager.Name}?role=manager`);
      }
    }
    const request = { Files: values.files, Successor: heir?.Name, Links: linksFor(values.files).ids() };
    while (!(await api.post(url, request)).IsDeleted && values.files === 'delete' && fields.isConnected) {
      request.Links = []; // they have their new owner
      progress.hidden = false;
      await pause(PAUSE);
    }
    const isFinished = fields.isConnected;
    dialog.close();
    await reload();
    notify(outcome(person, isFinished ? values.files : 'keep', heir));
  });
  const radios = [...fields.querySelectorAll('input')].filter(({ name }) => name === 'files');
  const update = () => {
    const { value } = radios.find(({ checked }) => checked);
    need(successor.element, value === 'hand-over');
    need(confirmation, value === 'delete' && facts.HasFiles);
    linkBox.replaceChildren(linksFor(value).element);
  };
  inputOf(fields, 'confirmation').pattern = person.Name.replaceAll('.', '\\.');
  radios.forEach((radio) => radio.addEventListener('change', update));
  update();
  dialog.show(fields);
}

function need(part, isNeeded) {
  part.hidden = !isNeeded;
  Object.assign(part.querySelector('input'), { required: isNeeded, disabled: !isNeeded });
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
      || `They become the group “Files of ${DisplayName}”, with their versions, trash and shares. The group `
        + `keeps the name ${Name}.`, obstacle, !obstacle),
    choice('keep', HasFiles ? 'Keep them in the disabled account' : 'Keep it, disabled',
      HasFiles && 'Links to these files stop working. You can hand the files over later.', false,
      Boolean(HasFiles ? obstacle : lastKey)),
    choice('delete', HasFiles ? 'Delete them with the account' : 'Delete it', lastKey || (HasFiles
      ? `You cannot undo this.${HasObjectLock ? ' It fails while an object lock protects a file.' : ''}`
      : 'It has no files.'), lastKey, !HasFiles && !lastKey),
  ];
}

function effects({ DisplayName, IsAdministrator, Provider }, { Credentials, Stores }) {
  return [
    `${DisplayName} is signed out everywhere, and the password ends`
    + `${Credentials > 0 ? `, with ${plural(Credentials, 'device or key', 'devices and keys')}` : ''}.`,
    Provider && `They cannot sign in here again, even if ${Provider} still has them.`,
    'What they have shared with colleagues in groups stays.',
    IsAdministrator && 'The admin tokens that they created end.',
    Stores > 0 && `They added ${plural(Stores, 'store')}, such as a computer or a cloud account. Remove `
      + 'those that leave with them, in their security check, and keep them reachable until the files have moved.',
  ].filter(Boolean);
}

function outcome({ DisplayName }, files, successor) {
  if (files === 'hand-over') {
    return `${DisplayName} has left. ${successor.DisplayName} finds the files under Groups.`;
  }
  return `The account of ${DisplayName} is ${files === 'keep' ? 'disabled' : 'deleted'}.`;
}
