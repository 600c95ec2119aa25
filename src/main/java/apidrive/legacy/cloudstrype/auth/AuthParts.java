package apidrive.legacy.cloudstrype.auth;

import apidrive.directory.files.listing.Listing;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.account.Members;
import apidrive.directory.people.credential.AccessTokens;
import apidrive.directory.people.credential.Credentials;
import apidrive.directory.people.credential.Sessions;
import apidrive.directory.people.signin.Passwords;
import apidrive.http.auth.Authenticator;

/** The parts of a node that the routes of this package use. */
public record AuthParts(Authenticator authenticator, Accounts accounts, Passwords passwords, Sessions sessions,
        Credentials credentials, AccessTokens tokens, Listing listing, AccountMail mail, Members members) {
}
