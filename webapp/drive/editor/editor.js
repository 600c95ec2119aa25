// Edits a text file in a dialog over the whole page.

import { el, replaceIfChanged } from '../../shared/dom.js';
import { isInTheWay, lockText } from '../../shared/file-lock.js';
import { sentence } from '../../shared/format.js';
import { button, iconButton, openDialog } from '../../shared/forms.js';
import { helpFor } from '../../shared/help.js';
import { t } from '../../shared/language.js';
import { temporaryUrl } from '../../shared/preview/source.js';
import { TextFile } from './text-file.js';

/** Opens when it is created. The promise `closed` resolves when the user has left it. */
export class Editor {
  #file = null;
  #saving = Promise.resolve();
  #lifetime = new AbortController();
  #name = el('h2');
  #status = el('small', { role: 'status' }, t('Loading…'));
  #lockNotice = el('div', { class: 'notice', role: 'status' });
  #notice = el('div', { class: 'notice', role: 'alert' });
  #saveButton = el('button', { type: 'button', class: 'button primary', hidden: true, click: () => this.#save() },
    t('Save'));
  // Some browsers send the text to their maker to check its spelling.
  #area = el('textarea', {
    'aria-label': t('Text'),
    spellcheck: 'false',
    hidden: true,
    input: () => this.#showState(),
  });
  #dialog = el('dialog', { class: 'viewer editor', 'aria-label': t('Text editor') },
    el('div', { class: 'viewer-bar' }, el('div', {}, this.#name, this.#status), this.#saveButton,
      iconButton('remove', t('Close'), t('editor'), () => this.#closeOrAsk())), this.#lockNotice, this.#notice,
    this.#area);
  closed = new Promise((resolve) => {
    this.#lifetime.signal.addEventListener('abort', resolve);
  });

  constructor(item) {
    const { signal } = this.#lifetime;
    addEventListener('beforeunload', (event) => this.#isChanged && event.preventDefault(), { signal });
    addEventListener('keydown', (event) => this.#handleKey(event), { signal });
    this.#dialog.addEventListener('close', () => this.#closeOrAsk(), { signal });
    this.#name.textContent = item.Name;
    document.body.append(this.#dialog);
    this.#dialog.showModal();
    TextFile.load(item).then((file) => this.#show(file), (failure) => {
      this.#status.textContent = t('Cannot be edited');
      this.#notice.textContent = sentence(failure.message);
    });
  }

  get #isChanged() {
    return this.#file !== null && this.#area.value !== this.#file.text;
  }

  /** Shows the lock that the file has among the `items` of its folder. */
  updateLock(items) {
    if (this.#file) {
      this.#file.updateLock(items);
      this.#showLock();
    }
  }

  #show(file) {
    this.#file = file;
    this.#saveButton.hidden = false;
    Object.assign(this.#area, { value: file.text, hidden: false, selectionEnd: 0 }).focus();
    this.#showState();
  }

  #showState() {
    this.#name.textContent = this.#file.name;
    this.#status.textContent = this.#isChanged ? t('Not saved yet') : t('Saved');
    this.#showLock();
  }

  #showLock() {
    const { lock } = this.#file;
    replaceIfChanged(this.#lockNotice,
      lock
        && [`${lockText(lock)}.`, isInTheWay(lock) && t('Until it is unlocked, you cannot save changes.')].filter(
          Boolean,
        ).join(' '));
  }

  #handleKey(event) {
    if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 's') {
      event.preventDefault();
      this.#save();
    } else if (event.key === 'Escape' && !event.isComposing && this.#dialog.contains(event.target)) {
      event.preventDefault();
      this.#closeOrAsk();
    }
  }

  /** Saves one after the other, because each needs the tag that the previous one got. */
  #save() {
    this.#saving = this.#saving.then(() => this.#isChanged && !this.#lifetime.signal.aborted && this.#write());
    return this.#saving;
  }

  async #write() {
    this.#status.textContent = t('Saving…');
    const { name } = this.#file;
    try {
      await this.#file.save(this.#area.value, ({ waiting }) => {
        this.#status.textContent = waiting
          ? [t('Not saved yet.'), waiting.reason, t('Trying again…')].join(' ')
          : t('Saving…');
      });
      this.#notice.textContent = this.#file.name === name
        ? ''
        : t('Both are kept. Your text is saved as “{name}”.', { name: this.#file.name });
    } catch (failure) {
      this.#notice.replaceChildren([t('Your text is not saved.'), sentence(failure.message)].join(' '),
        helpFor(failure) ?? '', button(t('Download my text'), () => this.#download()));
    }
    this.#showState();
  }

  #download() {
    const bytes = new Blob([this.#file.encode(this.#area.value)], { type: 'application/octet-stream' });
    el('a', { href: temporaryUrl(bytes, this.#lifetime.signal), download: this.#file.name }).click();
  }

  #closeOrAsk() {
    if (!this.#isChanged) {
      this.#close();
      return;
    }
    this.#dialog.showModal(); // the Back gesture of a phone has closed it already
    const question = openDialog(t('Save your changes?'));
    const answer = (label, kind, act) =>
      button(label, () => {
        question.close();
        act();
      }, kind);
    question.show(el('p', {}, t('Your changes to “{name}” are not saved yet.', { name: this.#file.name })),
      el('div', { class: 'buttons' }, answer(t('Keep editing'), 'quiet', () => this.#area.focus()),
        answer(t('Discard'), 'danger', () => this.#close()),
        answer(t('Save'), 'primary', () => this.#saveAndClose())));
  }

  /** Stays open if there is a notice to read. */
  async #saveAndClose() {
    await this.#save();
    if (!this.#isChanged && !this.#notice.hasChildNodes()) {
      this.#close();
    }
  }

  #close() {
    this.#file?.cancelSave();
    this.#lifetime.abort();
    this.#dialog.close();
    this.#dialog.remove();
  }
}
