// The dialogs that share a file or folder, and change a share.

import { el } from '../shared/dom.js';
import { sentence } from '../shared/format.js';
import { button, cancelButton, form, iconButton, linkField, openDialog, submit } from '../shared/forms.js';
import { takeOverButton } from '../shared/hand-over.js';
import { drive, send } from '../shared/http.js';
import { t } from '../shared/language.js';
import { peoplePicker } from '../shared/people-picker.js';
import { qrCode } from '../shared/qr.js';
import { visitsButton } from '../shared/reads.js';
import { undoLinkButton } from '../shared/rewind/offers.js';
import { actionsOf, isActive, nameOf } from '../shared/shares.js';
import { accessList, holderOf } from './access-list.js';
import { account } from './account.js';
import { openMailDialog } from './mail-link.js';
import { NO_RULES, chosenEnd, chosenRights, chosenTerms, endFields, linkFields, noteFields, rightsField,
  withLimitForDownloads } from './share-fields.js';

/**
 * Opens the dialog for {Space, Path}; the path of a folder is empty or ends in a slash. Resolves when the dialog is
 * closed.
 */
export async function openShareDialog(target) {
  const dialog = openDialog(t('Share “{name}”', { name: nameOf(target) }));
  const rules = await send('GET', drive('shares/rules')).catch(() => NO_RULES); // the server checks them anyway
  const existing = el('div', { class: 'stack', 'aria-live': 'polite' });
  const create = async (values, more) => {
    const share = await send('POST', drive('shares'), {
      ...target,
      Rights: chosenRights(values),
      EndsAt: chosenEnd(values),
      Note: values.note,
      ...more,
    });
    await showExisting(existing, target, rules);
    return share;
  };
  const panels = [linkPanel(target, rules, create), peoplePanel(target, create)];
  const tabs = [t('By link'), t('With people')].map((label, index) => button(label, () => choose(index)));
  const choose = (chosen) => tabs.forEach((tab, index) => {
    tab.setAttribute('aria-pressed', index === chosen);
    panels[index].hidden = index !== chosen;
  });
  choose(rules.MayLink ? 0 : 1);
  dialog.show(rules.MayLink
    ? el('div', { class: 'tabs' }, tabs)
    : el('p', { class: 'soft' },
      t('Your administrator does not allow you to make links. You can share with colleagues.')),
    rules.MayLink && panels[0], panels[1], existing);
  showExisting(existing, target, rules);
  return dialog.closed;
}

function linkPanel(target, rules, create) {
  const settings = withLimitForDownloads(
    form([rightsField(t('Anyone with the link can'), target), ...linkFields(rules)], [submit(t('Create link'))],
      async (values) => {
        const share = await create(values, { Kind: 'link', ...chosenTerms(values) });
        show(linkField(t('Your new link'), share.Url, 'primary'), linkCode(share.Url),
          el('div', { class: 'buttons' },
            account.sendsMail && button(t('Send by e-mail'), () => openMailDialog(share)),
            button(t('Create another link'), () => show(settings))));
      }),
  );
  const panel = el('div', { class: 'stack' }, settings);
  const show = (...children) => {
    panel.replaceChildren(...children);
    panel.querySelector('button').focus();
  };
  return panel;
}

function peoplePanel(target, create) {
  const picker = peoplePicker(t('Person or group'), { name: 'name', required: true }, {
    accepts: ({ Name }) => Name !== target.Space,
  });
  return form([
    el('div', { class: 'columns broad' }, picker.element, endFields(NO_RULES)),
    rightsField(t('They can'), target),
    noteFields(t('Add a note')),
  ], [submit(t('Share'))], async (values) => {
    await create(values, { Kind: 'account', With: (await picker.chosen()).Name });
    picker.clear();
  });
}

function openEditDialog(share, rules, onSaved) {
  const isLink = share.Kind === 'link';
  const name = nameOf(share);
  const dialog = openDialog(
    isLink ? t('Edit the link to “{name}”', { name }) : t('Edit the share of “{name}”', { name }),
  );
  const settings = form([
    rightsField(isLink ? t('Anyone with the link can') : t('Rights: {name}', { name: holderOf(share) }), share,
      share.Rights),
    ...isLink
      ? linkFields(rules, share)
      : [el('div', { class: 'columns' }, endFields(NO_RULES, share)), noteFields(t('Note'), share)],
    isLink && el('p', { class: 'soft' }, t('The link keeps its address.')),
  ], [cancelButton(dialog), submit(t('Save'))], async (values) => {
    await send('PATCH', drive(`shares/${share.Id}`), {
      Rights: chosenRights(values),
      EndsAt: chosenEnd(values),
      Note: values.note,
      ...isLink && chosenTerms(values),
    });
    dialog.close();
    await onSaved();
  });
  dialog.show(isLink ? withLimitForDownloads(settings) : settings);
}

const linkCode = (url) => qrCode(url, t('QR code of the link'), t('Scan to open'));

/** Lists in `box` who has access to the target. */
async function showExisting(box, target, rules) {
  const reload = () => showExisting(box, target, rules);
  const buttonsOf = (share) => {
    const name = nameOf(share);
    const hasUrl = share.Url && isActive(share);
    return [
      hasUrl && iconButton('qr', t('QR code'), name, () =>
        openDialog(t('Link to “{name}”', { name }))
          .show(linkField(t('noun|Link'), share.Url, 'primary'), linkCode(share.Url))),
      hasUrl && account.sendsMail && iconButton('mail', t('Send by e-mail'), name, () => openMailDialog(share)),
      share.Kind === 'link' && share.MayChange && share.Rights.includes('read') && visitsButton(share.Id, name),
      share.MayTakeOver && takeOverButton([share], name, reload),
      share.MayChange && iconButton('pen', t('Edit'), holderOf(share), () => openEditDialog(share, rules, reload)),
      undoLinkButton(share, name),
      ...actionsOf(share, reload),
    ];
  };
  try {
    box.replaceChildren(...await accessList(target, buttonsOf));
  } catch (failure) {
    box.replaceChildren(
      el('p', { class: 'error' }, t('The existing shares cannot be listed.'), ' ', sentence(failure.message)),
    );
  }
}
