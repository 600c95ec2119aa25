// What is demanded of links, and the older links that do not meet it.

import { plural } from '../../../shared/format.js';
import { button, confirmAction, field, form, option, submit } from '../../../shared/forms.js';
import * as api from '../../api.js';
import { card, el, intro } from '../../dom.js';

export const links = {
  title: 'Links',
  help: 'docs/administer/public-access.html#set-rules-for-links',
  async show(view, { notify, reload }) {
    const [policy, { Count }] = await Promise.all([api.get('policy'), api.get('shares/old-links')]);
    const choices = form([
      option('Each link needs a password', { type: 'checkbox', name: 'password', checked: policy.LinksNeedPassword }),
      field('Longest lifetime in days', {
        name: 'days',
        type: 'number',
        min: 1,
        max: 1e5,
        placeholder: 'No limit',
        value: policy.MaxLinkDays,
      }, 'Each link then ends within this time. Its owner can extend it by editing it.'),
      el('p', { class: 'hint' }, 'The rules apply to new links, and to links that are extended or get more rights. '
        + 'Links that exist keep working until you end them here.'),
    ], [submit('Save')], async (values) => {
      await api.put('policy', {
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
