// The files and folders that the account has marked with a star. The sync apps show the same ones.

import { drive, send } from '../shared/http.js';
import { t } from '../shared/language.js';
import { allEntries } from '../shared/paging.js';
import { LOCATION, account } from './account.js';
import { itemsOfSpaces } from './api.js';

export const isFavourite = (item) => account.favouriteIds.has(item.Id);

export const mayMark = (item) => Boolean(item.Id) && item.Path !== '' && !item.at;

export const setFavourite = (item, isMarked) => send(isMarked ? 'PUT' : 'DELETE', drive(`favourites/${item.Id}`));

/** Loads the view of all favourites. */
export async function favourites(accountLoaded) {
  const entries = await allEntries('favourites');
  await accountLoaded;
  return {
    title: t('Favourites'),
    column: LOCATION,
    ...await itemsOfSpaces(entries),
    empty: ['star', t('You have no favourites yet'), t('Choose “Add to favourites” in the menu of a file or folder.')],
  };
}
