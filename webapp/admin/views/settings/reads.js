// How long the log of reads is kept.

import { confirmAction, field, form, submit } from '../../../shared/forms.js';
import * as api from '../../api.js';
import { el, intro } from '../../dom.js';
import { plural } from '../../format.js';

export const reads = {
  title: 'Reads',
  help: 'docs/administer/reads.html#change-how-long-reads-are-kept',
  async show(view, { notify, reload }) {
    const { ReadLogDays } = await api.get('policy');
    const save = async (days) => {
      await api.put('policy', { ReadLogDays: days });
      await reload();
      notify(days > 0 ? `Reads are kept for ${plural(days, 'day')}.` : 'The log of reads is off.');
    };
    const choice = form([
      field('Days to keep reads', {
        name: 'days',
        type: 'number',
        min: 0,
        max: 1e5,
        required: true,
        value: ReadLogDays,
      }, '0 turns the log off.'),
      el('p', { class: 'hint' }, 'Only administrators see who read a file, under ',
        el('a', { href: '#activity/reads' }, 'Activity'),
        '. People see the visits of their links, and what their own devices and keys read.'),
    ], [submit('Save')], async (values) => {
      const days = Number(values.days);
      if (days >= ReadLogDays) {
        await save(days);
      } else {
        confirmAction(days > 0 ? `Delete reads after ${plural(days, 'day')}?` : 'Turn off the log of reads?',
          `${days > 0 ? 'Older' : 'All'} entries are deleted within an hour. You cannot undo this.`, 'Delete entries',
          () => save(days));
      }
    });
    view.replaceChildren(intro('The drive logs who downloads or previews which file'),
      el('section', { class: 'card rules' }, choice));
  },
};
