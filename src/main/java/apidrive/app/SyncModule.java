package apidrive.app;

import java.util.List;

import apidrive.api.sync.ServerRoutes;
import apidrive.api.sync.SyncProtocol;
import apidrive.api.sync.UserRoutes;
import apidrive.common.sql.Database;
import apidrive.directory.sync.Profiles;
import apidrive.http.route.Protocol;

/** The part of a node that serves the sync apps. */
final class SyncModule {
    private final Database database;
    private final AccessModule access;

    SyncModule(NodeContext context, AccessModule access) {
        this.database = context.directoryDatabase();
        this.access = access;
    }

    Protocol protocol() {
        return new SyncProtocol(List.of(
                new ServerRoutes(),
                new UserRoutes(new Profiles(database))), access.authenticator());
    }
}
