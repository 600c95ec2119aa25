// Shows the file that the part of the address after the # names.

import { copyBy } from '../page/copy.js';
import { SignedOut } from '../page/exchange.js';
import { Unknown, address, describe, isId, link } from '../page/object.js';
import { showSession } from '../page/session.js';
import { Passing } from '../page/tus.js';
import { bytes } from '../page/words.js';
import { details } from './details.js';
import { preview } from './preview.js';

const byId = (id) => document.getElementById(id);
let turns = 0; // files shown so far

async function show() {
  const turn = ++turns;
  const id = location.hash.slice(1);
  delete document.documentElement.dataset.ready;
  for (const part of ['actions', 'open', 'ways-on', 'sign-in', 'again', 'stage', 'note', 'more']) {
    byId(part).hidden = true;
  }
  byId('home').hidden = false;
  byId('stage').replaceChildren();
  if (id === '') {
    refuse('No file in this link', 'The part that names the file is missing. Copy the whole link and open it again.');
  } else if (!isId(id)) {
    refuse('This link is not valid', 'Part of it was changed or cut off. Copy it again, or ask the sender for it.');
  } else {
    title('A shared file', 'Loading …');
    try {
      const object = await describe(id);
      if (turn === turns) {
        await present(object);
      }
    } catch (failure) {
      if (turn === turns) {
        explain(failure);
      }
    }
  }
  if (turn === turns) {
    document.documentElement.dataset.ready = '';
  }
}

async function present(object) {
  title(object.name ?? 'A file without a name', object.size === null ? '' : bytes(object.size));
  byId('download').href = `${address(object.id)}?download`;
  byId('details').replaceChildren(...details(object));
  byId('actions').hidden = false;
  byId('more').hidden = false;
  const { element, note, canOpen } = await preview(object);
  byId('open').hidden = !canOpen;
  byId('open').href = address(object.id);
  byId('stage').hidden = element === null;
  byId('stage').append(...(element ? [element] : []));
  remark(note);
  element?.addEventListener('error', () => {
    byId('stage').hidden = true;
    remark('Your browser cannot show this file. Download it to open it.');
  });
}

function explain(failure) {
  if (failure instanceof Unknown) {
    refuse('This file is gone', 'It was deleted or has expired. Ask the sender to upload it again.');
  } else if (failure instanceof SignedOut) {
    refuse('Sign in to open this file', 'On this server, only people with an account can open it.');
    byId('sign-in').href = `../account/#back/view/${location.hash.slice(1)}`;
    byId('sign-in').hidden = false;
    byId('home').hidden = true;
  } else {
    refuse('This file cannot be loaded now', failure instanceof Passing ? `Try again in a moment: ${failure.message}.` : failure.message);
    byId('again').hidden = false;
  }
}

function refuse(name, why) {
  title(name, why);
  byId('ways-on').hidden = false;
}

function title(name, about) {
  byId('name').textContent = name;
  document.title = `${name} · API Drive`;
  byId('about').textContent = about;
}

function remark(note) {
  byId('note').hidden = note === null;
  byId('note').textContent = note ?? '';
}

byId('again').addEventListener('click', show);
byId('copy').addEventListener('click', ({ currentTarget }) => copyBy(currentTarget, link(location.hash.slice(1))));
document.querySelector('[data-skip]').addEventListener('click', (event) => {
  event.preventDefault(); // the part after the # names the file
  byId('main').focus();
});
addEventListener('hashchange', show);
showSession();
show();
