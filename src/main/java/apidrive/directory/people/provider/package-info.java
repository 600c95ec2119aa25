/**
 * Single sign-on: what OpenID Connect and LDAP have in common.
 *
 * <p>{@link Providers} stores the settings. A client of a provider authenticates a {@link Person}, and hands it to
 * {@link ProviderAccounts}, which finds the account by issuer and subject, or creates it. Its groups and its rights as
 * an administrator then follow the provider. Administrators link existing accounts with {@link ProviderLinks}, map
 * groups with {@link ProviderGroups}, and close all other ways in with {@link SignInRules}.
 *
 * <p>A {@link Group} is known by its id wherever the provider has one, so a rename changes only a name, and a name
 * that is used again inherits nothing.
 *
 * <p>Linking by an equal name or e-mail address was rejected: at many providers people choose these themselves, and a
 * new employee gets the address of a former one.
 */
package apidrive.directory.people.provider;
