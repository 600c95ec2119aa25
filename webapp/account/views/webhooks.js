// The webhooks of the account's spaces: URLs that get events about files, and how their deliveries go.

import { el } from '../../shared/dom.js';
import { dayAndTime, exactTime, sentence } from '../../shared/format.js';
import { VERBATIM, button, cancelButton, confirmAction, copyField, doneButton, errorLine, field, form, openDialog,
  select, submit } from '../../shared/forms.js';
import { helpLink, helpUrl } from '../../shared/help.js';
import { drive, send } from '../../shared/http.js';
import { rich, t } from '../../shared/language.js';
import { empty, head } from '../../shared/parts.js';
import { poll } from '../../shared/poll.js';
import { folderName, pathOf, suggester, titleOf } from './limit.js';
import { technicalDetail } from './technical-detail.js';

const INTERVAL = 3_000; // ms
const STATES = {
  active: [t('Active'), 'good'],
  failing: [t('Failing'), 'bad'],
  paused: [t('Paused'), 'warn'],
  stopped: [t('Stopped'), 'warn'],
};
const EVENTS = {
  'created,removed': t('Written and deleted files'),
  created: t('Written files'),
  removed: t('Deleted files'),
  '': t('None yet: S3 will choose'),
};

const urlOf = (space, id) => drive(`webhooks/${space}${id ? `/${id}` : ''}`);

/** @type {import('../main.js').View} */
export const webhooks = {
  title: t('Webhooks'),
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
      failure.textContent = error && `${t('This may be out of date.')} ${sentence(error.message)}`;
      if (!list.isConnected) {
        stop();
      }
    });
    const usable = spaces.filter((space) => !encrypted.some(({ Name }) => Name === space));
    return [
      head(t('Webhooks'), [
        t('Tell a program when files in a folder change.'),
        ' ',
        !mayAdd && t('To add one, ask an administrator.'),
        ' ',
        el('a', { href: helpUrl('docs/use/webhooks.html') }, t('How it works')),
      ], mayAdd && usable.length > 0 && button(t('New webhook'), () => create(usable, account, refresh), 'primary')),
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
    : [
      empty('globe', t('No webhooks'), t('A webhook sends a signed message for each new, changed or deleted file.')),
    ]);
  buttons()[focused]?.focus({ preventScroll: true });
}

function card(webhook, { account, refresh }) {
  const { Id, Space, Path, Url, State, Filters, DeliveredAt, MissedAt, Arn } = webhook;
  const name = folderName(Space, Path, account);
  const url = urlOf(Space, Id);
  const act = (label, method, address, body) =>
    button(label, () =>
      send(method, address, body).then(refresh)
        .catch(({ message }) => openDialog(t('Not changed')).show(el('p', {}, sentence(message)))), '', name);
  const remove = () =>
    confirmAction(t('Delete this webhook?'),
      t('{host} gets no more events, not even those that are waiting. You cannot undo this.', {
        host: new URL(Url).host,
      }), t('Delete webhook'), () => send('DELETE', url).then(refresh));
  const facts = [
    [t('Sends to'), Url],
    [t('Events'), Filters.map(describeFilter).join('\n') || EVENTS['']],
    [t('Why it stopped'), State === 'stopped' && t('The person who added it may no longer share these files.')],
    [t('Last delivery'), DeliveredAt ? exactTime(DeliveredAt) : t('None yet')],
    [t('events|Waiting'), waiting(webhook, titleOf(Space, account))],
    [t('Last error'), lastError(webhook)],
    [
      t('Missed events'),
      MissedAt && t('The receiver was told to list the files again ({time}).', { time: dayAndTime(MissedAt) }),
    ],
    [t('ARN for S3'), /^[^/]+\/$/.test(Path) && Space === account && Arn],
  ];
  return el('section', { class: 'card webhook', 'data-state': State },
    el('div', {}, el('h2', {}, name), el('span', { class: `badge ${STATES[State][1]}` }, STATES[State][0])),
    el('dl', {}, facts.filter(([, value]) => value)
      .flatMap(([term, value]) => [el('dt', {}, term), el('dd', {}, value)])),
    el('div', { class: 'buttons' },
      State === 'stopped'
        ? act(t('Take over'), 'PATCH', url, { IsPaused: false })
        : [
          button(t('Send a test'), () => test(url), '', name),
          act(State === 'paused' ? t('Resume') : t('Pause'), 'PATCH', url, { IsPaused: State !== 'paused' }),
        ], State === 'failing' && act(t('Retry now'), 'POST', `${url}/retry`),
      button(t('Delete'), remove, 'danger', name)));
}

function describeFilter({ Events, Prefix, Suffix }) {
  return [
    EVENTS[Events.join()],
    Prefix && t('path begins with “{text}”', { text: Prefix }),
    Suffix && t('path ends with “{text}”', { text: Suffix }),
  ].filter(Boolean).join(' · ');
}

/** The count includes the changes of other folders, which cause no event. */
function waiting({ Behind: count, BehindSince }, place) {
  return count > 0
    ? t('{count, plural, one {# change} other {# changes}} in {place}, since {time}', {
      count,
      place,
      time: dayAndTime(BehindSince),
    })
    : t('Nothing');
}

function lastError({ State, Error: reason, FailedAt, Failures: count, RetryAt }) {
  const isFailing = State === 'failing';
  return reason
    && [
      el('span', { class: isFailing ? 'error' : 'soft' },
        t('A message was not delivered ({time}).', { time: dayAndTime(FailedAt) })),
      technicalDetail(reason),
      isFailing && t('{count, plural, one {# failed attempt.} other {# failed attempts.}}', { count }),
      ' ',
      isFailing
      && (RetryAt ? t('Next attempt: {time}.', { time: dayAndTime(RetryAt) }) : t('The next attempt is due now.')),
    ];
}

async function test(url) {
  const dialog = openDialog(t('Test message'));
  dialog.show(el('p', {}, t('Waiting for the receiver…')));
  const outcome = await send('POST', `${url}/test`).then(
    ({ Error: reason }) => (reason
      ? el('p', { class: 'error', role: 'alert' }, t('The test message was not delivered.'), technicalDetail(reason))
      : el('p', { role: 'alert' }, t('The receiver has accepted the test message.'))),
    errorLine,
  );
  dialog.show(outcome, doneButton(dialog));
}

function create(spaces, account, refresh) {
  const dialog = openDialog(t('New webhook'));
  const where = select(t('Where'), 'space', spaces.map((space) => [space, titleOf(space, account)]));
  const suggestions = el('datalist', { id: 'folder-suggestions' });
  const folder = field(t('Folder or bucket'), {
    name: 'folder',
    list: suggestions.id,
    placeholder: t('All folders'),
    ...VERBATIM,
  });
  const suggest = suggester(suggestions);
  const update = () => suggest(where.control.value, pathOf(folder.control.value).replace(/[^/]*$/, ''));
  [where, folder].forEach((control) => control.addEventListener('input', update));
  update();
  dialog.show(
    form([
      field(t('URL of the receiver'), {
        name: 'url',
        type: 'url',
        required: true,
        maxlength: 2000,
        placeholder: 'https://example.org/hook',
        ...VERBATIM,
      }, t('It learns the names and sizes of the files.')),
      el('div', { class: 'columns' }, where, folder),
      suggestions,
      select(t('Events'), 'events', Object.entries(EVENTS)),
      el('div', { class: 'columns' }, field(t('Path begins with (optional)'), { name: 'prefix', ...VERBATIM }),
        field(t('Path ends with (optional)'), { name: 'suffix', placeholder: '.jpg', ...VERBATIM })),
    ], [cancelButton(dialog), submit(t('Create webhook'))], async (values) => {
      const filter = { Events: values.events.split(','), Prefix: values.prefix, Suffix: values.suffix };
      const { Secret: secret } = await send('POST', urlOf(values.space), {
        Path: pathOf(values.folder),
        Url: values.url.trim(),
        Filters: values.events ? [filter] : [],
      });
      dialog.show(
        el('p', {},
          rich('Copy the secret now: it is not shown again. The receiver needs it to <a>verify the messages</a>.', {
            a: (...text) => helpLink('docs/use/webhooks.html#verify-a-message', text.join('')),
          })),
        copyField(t('Secret'), secret, 'primary'),
        doneButton(dialog),
      );
      await refresh();
    }),
  );
}
