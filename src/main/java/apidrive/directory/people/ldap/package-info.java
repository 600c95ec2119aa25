/**
 * LDAP and Active Directory as an identity provider. {@link apidrive.directory.people.ldap.LdapSignIn} searches for a
 * person and binds with the typed password. {@link apidrive.directory.people.ldap.LdapJob} follows groups and disables
 * the people who have left. {@link apidrive.directory.people.ldap.LdapSetup} tests and stores the settings.
 *
 * <p>The client is the JDK's JNDI, because a library would add 6 MB for two operations. JNDI gets a socket that is
 * already connected, encrypted and limited: its own StartTLS has no timeout, and it would connect again in plain text.
 * Connections are not pooled, because sign-ins are rare, and firewalls drop idle connections silently.
 */
package apidrive.directory.people.ldap;
