// The undo on the Files page, which can read the names of unlocked spaces. An address opens it too:
// #undo=ACTOR   #undo=ACTOR&since=TIME   #undo=ACTOR&since=TIME&disconnect=1

import { openUndo } from '../../shared/rewind/undo.js';
import { isReadable } from '../crypto/keyring.js';
import { plainPath } from '../encrypted.js';
import { reloadView } from '../reload.js';

/** Like `openUndo`. */
export async function undoHere(request) {
  await openUndo({ ...request, decrypter: (Space) => isReadable(Space) && ((path) => plainPath(Space, path)) });
  reloadView();
}

/** If the address asks for an undo, replaces it by `hash`, and returns the argument for `undoHere`; else null. */
export function takeUndoRequest(hash) {
  if (!location.hash.startsWith('#undo=')) {
    return null;
  }
  const { undo, since, disconnect } = Object.fromEntries(new URLSearchParams(location.hash.slice(1)));
  history.replaceState(null, '', location.pathname + hash);
  return { actor: undo, since: Date.parse(since) ? since : null, disconnect: disconnect === '1' };
}
