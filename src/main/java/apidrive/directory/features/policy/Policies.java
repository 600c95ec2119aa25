package apidrive.directory.features.policy;

import java.util.List;
import java.util.Optional;

import apidrive.common.config.NodeConfig;
import apidrive.common.sql.Database;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;

/**
 * The last {@link DrivePolicy} that this node has learned. It is saved in the node's own database, so that it also
 * applies after a restart without the directory. Thread-safe.
 */
public final class Policies {
    private static final String READ = "SELECT policy::text FROM apidrive.known_policy";
    private static final String SAVE = """
            INSERT INTO apidrive.known_policy (policy) VALUES (?::jsonb)
                ON CONFLICT (only_one) DO UPDATE SET policy = excluded.policy""";

    private final Database database;
    private final List<PolicySetting> ownSettings;
    private final KnownBrand brand;
    private volatile Optional<DrivePolicy> saved;
    private volatile DrivePolicy current;

    /**
     * @param database    the node's own
     * @param startsDrive whether the settings let this node start a drive; otherwise it joins one
     */
    public Policies(Database database, NodeId self, NodeConfig config, boolean startsDrive) {
        this.database = database;
        this.ownSettings = PolicySetting.of(self, config);
        this.brand = new KnownBrand(database);
        this.saved = database.first(READ, row -> DrivePolicy.of(Format.parseJson(row.getString(1))));
        this.current =
                PolicySetting.apply(ownSettings, saved.orElse(startsDrive ? DrivePolicy.OPEN : DrivePolicy.PRIVATE));
    }

    /** Returns the policy that applies on this node, at once. A change on another node arrives within a second. */
    public DrivePolicy current() {
        return current;
    }

    public KnownBrand brand() {
        return brand;
    }

    /** Whether the node has ever learned the policy. Until then, a node that joins refuses anonymous clients. */
    public boolean isKnown() {
        return saved.isPresent();
    }

    /** The policy of the drive without this node's own settings; empty if the node has never learned it. */
    Optional<DrivePolicy> known() {
        return saved;
    }

    List<PolicySetting> ownSettings() {
        return ownSettings;
    }

    /** Applies a policy, and then saves it. Throws {@link apidrive.common.sql.SqlFailure}. */
    synchronized void accept(DrivePolicy policy) {
        current = PolicySetting.apply(ownSettings, policy);
        if (!saved.equals(Optional.of(policy))) {
            database.update(SAVE, Format.toJson(policy.toDocument()));
            saved = Optional.of(policy);
        }
    }
}
