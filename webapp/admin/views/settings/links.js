// Who may make links, what is demanded of them, and the older links that do not meet it.

import { button, confirmAction, field, form, option, submit } from '../../../shared/forms.js';
import { tickList } from '../../../shared/ticks.js';
import * as api from '../../api.js';
import { card, el, intro } from '../../dom.js';
import { plural } from '../../format.js';

export const links = {
  title: 'Links',
  help: 'docs/administer/public-access.html#set-rules-for-links',
  async show(view, { notify, reload }) {
    const [policy, { Count }, accounts] = await Promise.all(['policy', 'shares/old-links', 'accounts'].map(api.get));
    const makers = makersField(policy.LinkGroups, accounts.filter(({ IsGroup }) => IsGroup));
    const choices = form([
      ...makers.elements,
      option('Each link needs a password', { type: 'checkbox', name: 'password', checked: policy.LinksNeedPassword }),
      field('Longest lifetime in days', {
        name: 'days',
        type: 'number',
        min: 1,
        max: 1e5,
        placeholder: 'No limit',
        value: policy.MaxLinkDays,
      }, 'Each link then ends within this time. Its owner can extend it by editing it.'),
      el('p', { class: 'hint' }, 'Password and lifetime apply to new links, and to links that are extended or get '
        + 'more rights. Links that exist keep working until you end them here.'),
    ], [submit('Save')], async (values) => {
      await api.put('policy', {
        LinkGroups: makers.chosen(values),
        LinksNeedPassword: 'password' in values,
        MaxLinkDays: values.days ? Number(values.days) : null,
      });
      await reload();
      notify('The rules for links are saved.');
    });
    const end = () =>
      confirmAction(`End ${plural(Count, 'link')}?`, 'They stop working at once. For 30 days, '
        + 'their owners can reopen them at the same address by meeting the rules.', 'End links', async () => {
        const ended = await api.post('shares/old-links/end');
        await reload();
        notify(`${plural(ended.Count, 'link')} ended.`);
      });
    view.replaceChildren(intro('Rules for the links that people make, in the browser and in every app'),
      el('section', { class: 'card rules' }, choices),
      Count === 0
        ? ''
        : card('Older links',
          el('div', { class: 'stack' },
            el('p', {}, `${plural(Count, 'link')} ${Count === 1 ? 'does' : 'do'} not meet these rules. `,
              el('a', { href: '#shares' }, 'Shares'), ' marks them.'),
            el('div', { class: 'buttons' }, button('End these links', end, 'danger')))));
  },
};

/** Returns {elements, chosen}. `ids`, and the result of `chosen(values)`, are as the policy's LinkGroups. */
function makersField(ids, groups) {
  const list = tickList('Groups',
    groups.map(({ Id, DisplayName }) => ({ Id, label: DisplayName, hints: [], isTicked: ids?.includes(Id) })));
  const some = ids?.length > 0 ? 'groups' : 'nobody';
  const current = ids ? some : 'everybody';
  const choice = (value, label) =>
    option(label, { type: 'radio', name: 'makers', value, checked: value === current, change: () => show(value) });
  const show = (value) => {
    list.element.hidden = value !== 'groups';
  };
  show(current);
  return {
    elements: [
      el('fieldset', {}, el('legend', {}, 'Who may make links?'), choice('everybody', 'Everybody'),
        groups.length > 0 && choice('groups', 'Only the members of some groups'), choice('nobody', 'Nobody')),
      list.element,
      el('p', { class: 'hint' }, 'A link works only while its owner may make links. So the links of all others stop '
        + 'at once, and work again when you allow them.'),
    ],
    chosen: (values) => ({ everybody: null, groups: list.ticked().map(({ Id }) => Id), nobody: [] })[values.makers],
  };
}
