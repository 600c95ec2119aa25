// A file in a list: its name, its progress, and the available actions.

import { el } from '../dom.js';
import { fileTile, folderTile, icon as iconOf } from '../icons.js';
import { Rate } from './rate.js';
import { bytes, portion, time } from '../format.js';
import { t } from '../language.js';

const SPOKEN_STEP = 25; // percent between screen reader announcements

export class Row {
  #rate = new Rate();
  #length;
  #done = 0;
  #spoken = 0;
  #countdown;

  /** `length` in bytes. */
  constructor(name, length) {
    this.name = name;
    this.#length = length;
    this.root = el('li', {}, name.endsWith('/') ? folderTile() : fileTile(name),
      el('div', {}, el('a', { class: 'named' }, name), el('progress', { max: 1, value: 0, 'aria-label': name }),
        el('small', {}, el('span'), el('span', { class: 'wide', 'aria-hidden': 'true' }))),
      el('div', { class: 'actions' }));
  }

  /** Shows a state: queued, ready, busy, paused, waiting, done, failed or gone. `more` is for wide screens. */
  show(state, note, more = '') {
    clearInterval(this.#countdown);
    this.root.dataset.state = state;
    this.#find('small span').textContent = note;
    this.#find('small .wide').textContent = more;
  }

  /** Shows a transfer that starts now. The buttons call its pause, resume and cancel methods. */
  run(transfer) {
    const cancel = {
      label: t('Cancel'),
      icon: 'remove',
      act: () => {
        transfer.cancel();
        this.remove();
      },
    };
    const resume = {
      label: t('Resume'),
      icon: 'resume',
      act: () => {
        transfer.resume();
        busy();
      },
    };
    const pause = {
      label: t('Pause'),
      icon: 'pause',
      act: () => {
        transfer.pause();
        this.#pause();
        this.actions(resume, cancel);
      },
    };
    const busy = () => {
      this.#rate.reset();
      this.#showProgress();
      this.actions(pause, cancel);
    };
    busy();
  }

  /** Shows the progress in bytes. `waiting` is {reason, until} before a retry, otherwise null. */
  advance(done, waiting) {
    this.#done = done;
    this.#find('progress').value = this.#length === 0 ? 1 : done / this.#length;
    if (this.root.dataset.state === 'paused') {
      this.#pause();
    } else if (waiting) {
      const seconds = () => time(Math.max(1, (waiting.until - Date.now()) / 1_000));
      const note = () => [waiting.reason, t('Trying again in {time}', { time: seconds() })].join(' ');
      this.#rate.reset();
      this.show('waiting', note());
      this.#countdown = setInterval(() => {
        this.#find('small span').textContent = note();
      }, 1_000);
    } else {
      this.#rate.add(done);
      this.#showProgress();
    }
  }

  /** Shows and announces the end: done, failed or gone. */
  end(state, note) {
    this.show(state, note);
    this.announce(note);
  }

  /** Adds a warning below the note, if there is one. */
  warn(text) {
    if (text) {
      this.#find('small').after(el('p', { class: 'name-warning' }, text));
    }
  }

  /** Makes the name a link; null removes the link. */
  link(href) {
    if (href) {
      this.#find('.named').href = href;
    } else {
      this.#find('.named').removeAttribute('href');
    }
  }

  /**
   * Replaces the buttons. Each is {label, act}, with `kind` as a class, `icon` to show in place of the label, or
   * `href` and `download` for a link. If a button had the focus, the first new one gets it.
   */
  actions(...actions) {
    const bar = this.#find('.actions');
    const hadFocus = bar.contains(document.activeElement);
    bar.replaceChildren(...actions.map((action) => this.#button(action)));
    if (hadFocus) {
      bar.firstElementChild?.focus();
    }
  }

  /** The button that removes the row. */
  get removeAction() {
    return { label: t('Remove from list'), icon: 'remove', act: () => this.remove() };
  }

  /** If a button of the row had the focus, the next row gets it. */
  remove() {
    clearInterval(this.#countdown);
    const hadFocus = this.root.contains(document.activeElement);
    /** @type {HTMLElement} */
    const next = this.root.nextElementSibling?.querySelector('.actions > *') ?? document.querySelector('main button');
    this.root.remove();
    if (hadFocus) {
      next.focus();
    }
  }

  announce(text) {
    document.getElementById('spoken').textContent = `${this.name}: ${text}`;
  }

  #pause() {
    this.show('paused', [t('Paused'), portion(this.#done, this.#length)].join(' · '));
  }

  #showProgress() {
    const left = this.#length - this.#done;
    const speed = left > 0 ? this.#rate.perSecond : 0; // all was sent: the server is storing the rest
    const remaining = speed > 0 && t('{time} left', { time: time(left / speed) });
    const rate = t('{size}/s', { size: bytes(speed) });
    this.show('busy', [portion(this.#done, this.#length), remaining].filter(Boolean).join(' · '),
      speed > 0 ? ` · ${rate}` : '');
    const step = Math.floor(100 * this.#done / this.#length / SPOKEN_STEP) * SPOKEN_STEP;
    if (step > this.#spoken) {
      this.#spoken = step;
      this.announce(t('{step} per cent', { step }));
    }
  }

  #button({ label, icon, kind = '', act, href, download }) {
    const element = document.createElement(href ? 'a' : 'button');
    element.className = `button ${icon ? 'only' : kind}`.trim();
    element.setAttribute('aria-label', `${label}: ${this.name}`);
    element.append(icon ? iconOf(icon) : label);
    if (icon) {
      element.title = label;
    }
    if (element instanceof HTMLAnchorElement) {
      element.href = href;
      element.download = download;
    } else {
      element.type = 'button';
    }
    if (act) {
      element.addEventListener('click', act);
    }
    return element;
  }

  #find(selector) {
    return this.root.querySelector(selector);
  }
}
