package apidrive;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

import apidrive.directory.store.Stores;
import apidrive.store.StoreConnector;
import apidrive.store.StoreKind;

/** The part of a node that stores contents as pieces: on servers, on desktop members and in clouds. */
final class StoreModule {
    private final Stores stores;
    private final Map<StoreKind, StoreConnector> connectors = new EnumMap<>(StoreKind.class);
    private final List<Object> resources = new ArrayList<>();

    StoreModule(NodeContext context, AccessModule access) {
        this.stores = access.stores(context.directoryDatabase());
    }

    /** The JAX-RS resources of {@link apidrive.api.storage}. */
    List<Object> resources() {
        return resources;
    }
}
