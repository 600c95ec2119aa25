package apidrive.legacy.cloudstrype.auth;

import java.util.List;
import java.util.stream.Stream;

import apidrive.directory.Listing;
import apidrive.directory.account.AccessTokens;
import apidrive.directory.account.Accounts;
import apidrive.directory.account.Credentials;
import apidrive.directory.account.Passwords;
import apidrive.directory.account.Sessions;
import apidrive.http.auth.Authenticator;
import apidrive.legacy.cloudstrype.Route;

/** The parts of a node that the routes of this package use. */
public record AuthParts(Authenticator authenticator, Accounts accounts, Passwords passwords, Sessions sessions,
        Credentials credentials, AccessTokens tokens, Listing listing, AccountMail mail, boolean isRegistrationOpen) {

    /** Returns all routes of this package. */
    public List<Route> routes() {
        return Stream.of(new TokenRoutes(this).routes(), new UserRoutes(this).routes(),
                new GroupRoutes(accounts).routes(), new RestAuthRoutes(this).routes()).flatMap(List::stream).toList();
    }
}
