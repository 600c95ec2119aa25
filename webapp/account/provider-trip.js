// The way to a cloud provider and back. The fragment of the address can contain plain names from an encrypted space,
// so it waits in the browser, and neither the server nor the provider gets it.

const KEY = 'apidrive-provider-return';
const MARK = '#from-provider';

/** The address to which the server sends the browser after the provider has answered. */
export const returnAddress = () => location.pathname + MARK;

export const rememberPlace = () => sessionStorage.setItem(KEY, location.hash);

/** Puts the remembered fragment back if the browser has just returned from a provider. */
export function restorePlace() {
  if (location.hash === MARK) {
    history.replaceState(null, '', location.pathname + (sessionStorage.getItem(KEY) ?? ''));
    sessionStorage.removeItem(KEY);
  }
}
