/**
 * Signs sync apps in and out. An app never sees the account's password: it gets an app password of its own, after the
 * person has agreed in a browser, or has shown it a QR code.
 *
 * <p>Two routes of the protocol are left out. The apps no longer use the older flow in a web view. They use
 * {@code getapppassword} only with the account's password, which Basic does not accept here.
 */
package apidrive.api.sync.login;
