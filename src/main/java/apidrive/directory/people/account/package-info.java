/**
 * Creates, changes, locks and deletes accounts and groups. {@link Accounts} is the entry point, {@link Members} has
 * the members of groups, and {@link Departures} hands over the files of a person who leaves.
 */
package apidrive.directory.people.account;
