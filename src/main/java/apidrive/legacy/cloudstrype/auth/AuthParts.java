package apidrive.legacy.cloudstrype.auth;

import apidrive.directory.account.AccessTokens;
import apidrive.directory.account.Accounts;
import apidrive.directory.account.Credentials;
import apidrive.directory.account.Members;
import apidrive.directory.account.Passwords;
import apidrive.directory.account.Sessions;
import apidrive.directory.listing.Listing;
import apidrive.http.auth.Authenticator;

/** The parts of a node that the routes of this package use. */
public record AuthParts(Authenticator authenticator, Accounts accounts, Passwords passwords, Sessions sessions,
        Credentials credentials, AccessTokens tokens, Listing listing, AccountMail mail, Members members) {
}
