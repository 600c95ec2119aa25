package apidrive.legacy.cloudstrype.files;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import apidrive.common.wire.Document;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.features.store.Layout;
import apidrive.directory.features.store.StoragePolicy;
import apidrive.http.Answer;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.Input;
import apidrive.legacy.cloudstrype.Route;
import jakarta.ws.rs.OPTIONS;

/**
 * A user's RAID options, which are a view of the storage policy. They choose the layout and keep the location. Levels
 * 0 and 1 are both plain copies, because every content is striped anyway; an attribute remembers which one was chosen.
 */
record OptionRoutes(FilesParts parts) {
    private static final String OPTIONS = "/api/v1/me/options";
    private static final String LEVEL = "raid_level";
    private static final int STRIPE = 0;
    private static final int MIRROR = 1;
    private static final int PARITY = 3;
    /** Counts the copies besides the first, or the parity pieces. */
    private static final String REPLICAS = "raid_replicas";
    private static final List<Integer> REPLICA_COUNTS = IntStream.rangeClosed(0, Layout.MAX_PARITY).boxed().toList();
    /** Cloudstrype's default. It is reported unless the network's default is lower. */
    private static final int DEFAULT_REPLICAS = 1;
    private static final int MIN_DATA = 2;

    List<Route> routes() {
        return List.of(Route.of("GET", OPTIONS, this::options), Route.of("POST", OPTIONS, this::save));
    }

    private Answer options(Call call) {
        Layout layout = layout(call);
        return call.ok(new Document().with(LEVEL, level(call, layout)).with(REPLICAS, replicas(call, layout)));
    }

    private Answer save(Call call) {
        call.caller().requireSignIn();
        Layout old = layout(call);
        Input input = Input.of(call);
        Optional<Integer> level = input.choice(LEVEL, List.of(STRIPE, MIRROR, PARITY));
        Optional<Integer> replicas = input.choice(REPLICAS, REPLICA_COUNTS);
        int oldLevel = level(call, old);
        int newLevel = level.orElse(oldLevel);
        if (newLevel != oldLevel || replicas.isPresent()) {
            int parity = replicas.orElse(newLevel == STRIPE ? 0 : Math.max(1, old.parity()));
            Layout layout = newLevel == PARITY ? erasureCoding(call, old, Math.max(1, parity))
                    : new Layout(old.location(), 1, parity);
            if (!layout.equals(old) || old.isCopiesOnServers()) {  // an equal policy keeps its minimum size and age
                parts.storage().setPolicy(call.account(), StoragePolicy.of(layout), call.caller());
            }
            parts.drive(call).createFolder(hiddenFolder(call));
            parts.annotations().edit(hiddenFolder(call), call.caller(),
                    (tags, attributes) -> attributes.put(LEVEL, newLevel));
        }
        return options(call);
    }

    /** Uses the default number of data pieces, or fewer if there are too few stores. */
    private Layout erasureCoding(Call call, Layout old, int parity) {
        int stores = parts.storage().countStores(call.account(), old.location(), call.caller());
        int data = Math.min(old.data() > 1 ? old.data() : Layout.DEFAULT_DATA, stores - parity);
        return new Layout(old.location(), Math.max(MIN_DATA, data), parity);
    }

    private Layout layout(Call call) {
        return parts.storage().policy(call.account(), call.caller()).layout();
    }

    private int level(Call call, Layout layout) {
        boolean isStripe = parts.catalog().find(hiddenFolder(call), call.caller())
                .flatMap(folder -> folder.attributes().get(LEVEL, Long.class)).filter(saved -> saved == STRIPE)
                .isPresent();
        return layout.data() > 1 ? PARITY : isStripe ? STRIPE : MIRROR;
    }

    private int replicas(Call call, Layout layout) {
        boolean isUnset = layout.isCopiesOnServers() && parts.spaces().settings(call.account()).copies().isEmpty();
        return isUnset ? Math.min(DEFAULT_REPLICAS, layout.parity()) : layout.parity();
    }

    private static FilePath hiddenFolder(Call call) {
        return FilePath.parse(call.account(), Locator.HIDDEN_FOLDER);
    }
}
