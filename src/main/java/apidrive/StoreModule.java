package apidrive;

import java.util.EnumMap;
import java.util.Map;

import apidrive.directory.store.Stores;
import apidrive.store.StoreConnector;
import apidrive.store.StoreKind;

/** The part of a node that stores contents as pieces: on servers, on desktop members and in clouds. */
final class StoreModule {
    private final Stores stores;
    private final Map<StoreKind, StoreConnector> connectors = new EnumMap<>(StoreKind.class);

    StoreModule(NodeContext context, AccessModule access) {
        this.stores = access.stores(context.directoryDatabase());
    }
}
