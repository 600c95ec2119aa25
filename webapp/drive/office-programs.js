// Opens a file in an office program on this device. The program reads and saves it through WebDAV, at an address for
// this one file that needs no password.

import { el } from '../shared/dom.js';
import { isInTheWay, lockText } from '../shared/file-lock.js';
import { dayAndTime, sentence } from '../shared/format.js';
import { button, cancelButton, copyField, doneButton, form, openDialog, submit } from '../shared/forms.js';
import { t } from '../shared/language.js';
import { toast, toastFailure } from '../shared/toast.js';
import { may } from './account.js';
import { info, programAddress } from './api.js';
import { isEncrypted } from './crypto/keyring.js';

const PROGRAMS = [
  { name: 'Word', scheme: 'ms-word', types: /\.(doc[xm]?|odt|rtf)$/i },
  { name: 'Excel', scheme: 'ms-excel', types: /\.(xls[xmb]?|ods)$/i },
  { name: 'PowerPoint', scheme: 'ms-powerpoint', types: /\.(pp[st][xm]?|odp)$/i },
  {
    name: 'LibreOffice',
    scheme: 'vnd.libreoffice.command',
    types: /\.(doc[xm]?|xls[xmb]?|pp[st][xm]?|od[tspg]|rtf|csv)$/i,
  },
];

/**
 * The entries of a file's menu. A program could not decrypt a file.
 * @returns {import('./actions.js').Action[]}
 */
export const programActions = (file) =>
  PROGRAMS.filter(({ types }) =>
    file.Kind === 'file' && types.test(file.Name) && may('read', file) && !isEncrypted(file)
  )
    .map((program) => ({
      label: t('Open in {program}', { program: program.name }),
      icon: 'screen',
      isMenuOnly: true,
      run: () =>
        open(file, program)
          .catch((failure) => toastFailure(failure, t('“{name}” could not be opened.', { name: file.Name }))),
    }));

async function open(file, program) {
  const { Lock } = await info(file);
  if (!isInTheWay(Lock)) {
    await start(file, program, true);
    return;
  }
  const dialog = openDialog(t('“{name}” is locked', { name: file.Name }));
  dialog.show(
    form([el('p', {}, sentence(lockText(Lock)), ' ', t('You can read it, but not save changes to it.'))], [
      cancelButton(dialog),
      submit(t('Open to read')),
    ], async () => {
      await start(file, program, false);
      dialog.close();
    }),
  );
}

/** A page does not learn whether a program has started, so it always offers help. */
async function start(file, program, wantsToEdit) {
  const address = await programAddress(file);
  const isEditing = wantsToEdit && address.IsWritable;
  const link = el('a', { href: `${program.scheme}:${isEditing ? 'ofe' : 'ofv'}|u|${address.Url}`, hidden: true });
  document.body.append(link);
  link.click();
  link.remove();
  const names = { name: file.Name, program: program.name };
  toast(
    isEditing
      ? t('Opening “{name}” in {program}…', names)
      : t('Opening “{name}” in {program}, only to read…', names),
    {
      extra: button(t('Nothing opens?'), () => showHelp(program, address, isEditing), 'quiet long'),
    },
  );
}

function showHelp({ name: program }, { Url, Expires }, isEditing) {
  const dialog = openDialog(t('If {program} does not open', { program }));
  dialog.show(
    el('p', {},
      t('{program} must be installed on this device. If your browser asks whether to open it, agree.', { program })),
    el('p', {},
      t('You can also start {program} yourself, choose Open, and paste this address as the name of the file.', {
        program,
      })),
    copyField(t('Address of the file'), Url),
    el('small', { class: 'soft' },
      t('It works without a password until {time}, so keep it to yourself.', { time: dayAndTime(Expires) })),
    isEditing && el('p', {}, t('Or lock the file, download it, and upload it again when you have changed it.')),
    doneButton(dialog),
  );
}
