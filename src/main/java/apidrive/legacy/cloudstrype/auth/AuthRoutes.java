package apidrive.legacy.cloudstrype.auth;

import java.util.List;
import java.util.stream.Stream;

import apidrive.legacy.cloudstrype.Route;

/** The routes for users, groups and signing in. */
public record AuthRoutes(AuthParts parts) {
    public List<Route> routes() {
        return Stream.of(new TokenRoutes(parts).routes(), new UserRoutes(parts).routes(),
                        new GroupRoutes(parts.accounts(), parts.members()).routes(),
                        new RestAuthRoutes(parts).routes())
                .flatMap(List::stream).toList();
    }
}
