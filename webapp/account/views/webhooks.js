// The webhooks of the account's spaces: URLs that get events about files, and how their deliveries go.

import { el } from '../../shared/dom.js';
import { dayAndTime, plural, sentence } from '../../shared/format.js';
import { VERBATIM, button, confirmAction, copyField, doneButton, field, form, openDialog, select,
  submit } from '../../shared/forms.js';
import { helpLink, helpUrl } from '../../shared/help.js';
import { drive, send } from '../../shared/http.js';
import { empty, head } from '../../shared/parts.js';
import { poll } from '../../shared/poll.js';
import { folderName, pathOf, suggester, titleOf } from './limit.js';

const INTERVAL = 3_000; // ms
const STATES = {
  active: ['Active', 'good'],
  failing: ['Failing', 'bad'],
  paused: ['Paused', 'warn'],
  stopped: ['Stopped', 'warn'],
};
const EVENTS = {
  'created,removed': 'Written and deleted files',
  created: 'Written files',
  removed: 'Deleted files',
  '': 'None yet: S3 will choose',
};

const urlOf = (space, id) => drive(`webhooks/${space}${id ? `/${id}` : ''}`);

/** @type {import('../main.js').View} */
export const webhooks = {
  title: 'Webhooks',
  icon: 'globe',
  async build({ session: { Account: account, IsAdministrator } }) {
    const [{ Spaces: all }, { Spaces: encrypted }] = await Promise.all(
      ['account', 'encryption'].map((route) => send('GET', drive(route))),
    );
    const spaces = all.filter(({ Role }) => Role === 'manager' || IsAdministrator).map(({ Name }) => Name);
    const list = el('div', { class: 'stack' });
    let shown = null;
    const refresh = async () => {
      const answers = await Promise.all(spaces.map((space) => send('GET', urlOf(space))));
      if (JSON.stringify(answers) !== shown) {
        shown = JSON.stringify(answers);
        showCards(list, answers.flatMap(({ Webhooks }) => Webhooks), { account, refresh });
      }
      return answers[0].MayAdd;
    };
    const mayAdd = await refresh();
    const failure = el('p', { class: 'notice', role: 'alert', hidden: true });
    const stop = poll(refresh, INTERVAL, (error) => {
      failure.hidden = error === null;
      failure.textContent = error && `This page is not up to date. ${sentence(error.message)}`;
      if (!list.isConnected) {
        stop();
      }
    });
    const usable = spaces.filter((space) => !encrypted.some(({ Name }) => Name === space));
    return [
      head('Webhooks', [
        'Tell a program when files in a folder change. ',
        !mayAdd && 'To add one, ask an administrator. ',
        el('a', { href: helpUrl('docs/use/webhooks.html') }, 'How it works'),
      ], mayAdd && usable.length > 0 && button('New webhook', () => create(usable, account, refresh), 'primary')),
      failure,
      list,
    ];
  },
};

/** Replaces the cards, and gives the focus back to the button that had it. */
function showCards(list, all, page) {
  const buttons = () => [...list.querySelectorAll('.buttons > *')];
  const focused = buttons().indexOf(document.activeElement);
  list.replaceChildren(...all.length > 0
    ? all.map((webhook) => card(webhook, page))
    : [empty('globe', 'No webhooks', 'A webhook sends a signed message for each new, changed or deleted file.')]);
  buttons()[focused]?.focus({ preventScroll: true });
}

function card(webhook, { account, refresh }) {
  const { Id, Space, Path, Url, State, Filters, DeliveredAt, MissedAt, Arn } = webhook;
  const name = folderName(Space, Path, account);
  const url = urlOf(Space, Id);
  const act = (label, method, address, body) =>
    button(label, () =>
      send(method, address, body).then(refresh)
        .catch(({ message }) => openDialog('Not changed').show(el('p', {}, sentence(message)))), '', name);
  const remove = () =>
    confirmAction('Delete this webhook?',
      `${new URL(Url).host} gets no more events, not even those that are waiting. You cannot undo this.`,
      'Delete webhook', () => send('DELETE', url).then(refresh));
  const facts = {
    'Sends to': Url,
    Events: Filters.map(describeFilter).join('\n') || EVENTS[''],
    'Why it stopped': State === 'stopped' && 'The person who added it may no longer share these files.',
    'Last delivery': DeliveredAt ? capital(dayAndTime(DeliveredAt)) : 'None yet',
    Waiting: waiting(webhook, titleOf(Space, account)),
    'Last error': lastError(webhook),
    'Missed events': MissedAt && `The receiver was told ${when(MissedAt)} to list the files again.`,
    'ARN for S3': /^[^/]+\/$/.test(Path) && Space === account && Arn,
  };
  return el('section', { class: 'card webhook', 'data-state': State },
    el('div', {}, el('h2', {}, name), el('span', { class: `badge ${STATES[State][1]}` }, STATES[State][0])),
    el('dl', {}, Object.entries(facts).filter(([, value]) => value)
      .flatMap(([term, value]) => [el('dt', {}, term), el('dd', {}, value)])),
    el('div', { class: 'buttons' },
      State === 'stopped'
        ? act('Take over', 'PATCH', url, { IsPaused: false })
        : [
          button('Send a test', () => test(url), '', name),
          act(State === 'paused' ? 'Resume' : 'Pause', 'PATCH', url, { IsPaused: State !== 'paused' }),
        ], State === 'failing' && act('Retry now', 'POST', `${url}/retry`), button('Delete', remove, 'danger', name)));
}

const capital = (text) => text.charAt(0).toUpperCase() + text.slice(1);
const when = (at) => dayAndTime(at).replace(/^(?=\d)/, 'on ');

function describeFilter({ Events, Prefix, Suffix }) {
  const parts = [Prefix && `begins with “${Prefix}”`, Suffix && `ends with “${Suffix}”`].filter(Boolean);
  return EVENTS[Events.join()] + (parts.length > 0 ? ` whose path ${parts.join(' and ')}` : '');
}

/** The count includes the changes of other folders, which cause no event. */
function waiting({ Behind, BehindSince }, place) {
  return Behind > 0 ? `${plural(Behind, 'change')} in ${place}, since ${dayAndTime(BehindSince)}` : 'Nothing';
}

function lastError({ State, Error: reason, FailedAt, Failures, RetryAt }) {
  return reason
    && [
      el('span', { class: State === 'failing' ? 'error' : 'soft' }, `${reason}, ${when(FailedAt)}.`),
      State === 'failing'
      && `\n${plural(Failures, 'failed attempt')}. The next is ${RetryAt ? when(RetryAt) : 'now'}.`,
    ];
}

async function test(url) {
  const dialog = openDialog('Test message');
  dialog.show(el('p', {}, 'Waiting for the receiver…'));
  const { Error: reason } = await send('POST', `${url}/test`).catch(({ message }) => ({ Error: message }));
  dialog.show(
    el('p', { class: reason ? 'error' : '', role: 'alert' },
      reason ? `Not delivered: ${reason}.` : 'The receiver has accepted the test message.'),
    doneButton(dialog),
  );
}

function create(spaces, account, refresh) {
  const dialog = openDialog('New webhook');
  const where = select('Where', 'space', spaces.map((space) => [space, titleOf(space, account)]));
  const suggestions = el('datalist', { id: 'folder-suggestions' });
  const folder = field('Folder or bucket', {
    name: 'folder',
    list: suggestions.id,
    placeholder: 'All folders',
    ...VERBATIM,
  });
  const suggest = suggester(suggestions);
  const update = () => suggest(where.control.value, pathOf(folder.control.value).replace(/[^/]*$/, ''));
  [where, folder].forEach((control) => control.addEventListener('input', update));
  update();
  dialog.show(
    form([
      field('URL of the receiver', {
        name: 'url',
        type: 'url',
        required: true,
        maxlength: 2000,
        placeholder: 'https://example.org/hook',
        ...VERBATIM,
      }, 'It learns the names and sizes of the files.'),
      el('div', { class: 'columns' }, where, folder),
      suggestions,
      select('Events', 'events', Object.entries(EVENTS)),
      el('div', { class: 'columns' }, field('Path begins with (optional)', { name: 'prefix', ...VERBATIM }),
        field('Path ends with (optional)', { name: 'suffix', placeholder: '.jpg', ...VERBATIM })),
    ], [button('Cancel', dialog.close), submit('Create webhook')], async (values) => {
      const filter = { Events: values.events.split(','), Prefix: values.prefix, Suffix: values.suffix };
      const { Secret: secret } = await send('POST', urlOf(values.space), {
        Path: pathOf(values.folder),
        Url: values.url.trim(),
        Filters: values.events ? [filter] : [],
      });
      dialog.show(
        el('p', {}, 'Copy the secret now: it is not shown again. The receiver needs it to ',
          helpLink('docs/use/webhooks.html#verify-a-message', 'verify the messages'), '.'),
        copyField('Secret', secret, 'primary'),
        doneButton(dialog),
      );
      await refresh();
    }),
  );
}
