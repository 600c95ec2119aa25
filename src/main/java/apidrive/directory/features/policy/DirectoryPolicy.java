package apidrive.directory.features.policy;

import static apidrive.common.problem.Problem.FIXED_BY_SETTING;

import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.common.brand.Brand;
import apidrive.common.config.Setting;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.features.policy.PolicyRows.Stored;

/** Reads and changes the policy and the brand in the directory. Methods throw DIRECTORY_UNAVAILABLE. Thread-safe. */
public final class DirectoryPolicy {
    private static final String CHANGED_BRAND = """
            SELECT version::text, name, colour, legal_notice, privacy_policy, logo, icon FROM directory.brand
             WHERE version::text <> ?""";
    private static final String REPLACE_BRAND = """
            UPDATE directory.brand SET version = gen_random_uuid(), name = ?, colour = ?, legal_notice = ?,
                   privacy_policy = ?, logo = ?, icon = ?""";

    private final Database directory;
    private final Policies policies;
    private final ClusterView network;
    private final AtomicLong reads = new AtomicLong();
    private long acceptedRead;
    private volatile boolean hasRecordedSettings;

    public DirectoryPolicy(Database directory, Policies policies, ClusterView network) {
        this.directory = directory;
        this.policies = policies;
        this.network = network;
    }

    /** Reads the policy, and makes it the current one of this node. Returns it. */
    public DrivePolicy refresh() {
        long read = reads.incrementAndGet();
        Stored stored = directory.autocommit(PolicyRows::read);
        if (!hasRecordedSettings || !policies.ownSettings().stream().allMatch(own -> isRecorded(own, stored))) {
            accept(read, directory.inTransaction(connection -> recordSettings(connection, stored)));
            hasRecordedSettings = true;
        } else {
            accept(read, stored);
        }
        return policies.current();
    }

    /** Reads the brand, and makes it the current one of this node. The next call corrects a read that was slow. */
    public Brand refreshBrand() {
        directory.first(CHANGED_BRAND, row -> new Document().with(KnownBrand.VERSION, row.getString(1))
                .with("Name", row.getString(2)).with("Colour", row.getString(3)).with("LegalNotice", row.getString(4))
                .with("PrivacyPolicy", row.getString(5)).with("Logo", row.getBytes(6)).with("Icon", row.getBytes(7)),
                policies.brand().version()).ifPresent(policies.brand()::accept);
        return policies.brand().current();
    }

    /** Replaces the brand, and returns it. The audit log has the sizes of the pictures. */
    public Brand replaceBrand(Brand brand, Audit.Actor actor) {
        Document audited = brand.toDocument().with("Logo", brand.logo().map(png -> png.length).orElse(null))
                .with("Icon", brand.icon().map(png -> png.length).orElse(null));
        directory.run(connection -> {
            Sql.run(connection, REPLACE_BRAND, brand.toDocument().members().values().toArray());
            Audit.recordSuccess(connection, actor, "change-brand", Format.toJson(audited));
        });
        return refreshBrand();
    }

    /** Whether this node knows that the drive has an account. */
    public boolean isClaimed() {
        return policies.current().isClaimed();
    }

    /** Returns the settings that administrators cannot overrule: those of the nodes that are up. */
    public List<PolicySetting> fixedSettings() {
        return directory.autocommit(PolicyRows::read).settings().stream().filter(this::isFixed).toList();
    }

    /** Returns the URL of the node that has a setting, or its id if the node is unknown. */
    public String serverOf(PolicySetting setting) {
        return network.url(setting.node()).map(URI::toString).orElseGet(setting.node()::toString);
    }

    /**
     * Changes the members of the policy that {@code changes} has, after {@code first} in the same transaction. The
     * change replaces the setting of a node that is down, until that node returns. Throws MALFORMED, and
     * FIXED_BY_SETTING if it contradicts the setting of a node that is up.
     */
    public <T> T change(Document changes, Audit.Actor actor, Database.Work<T> first) {
        T result = directory.inTransaction(connection -> {
            T done = first.on(connection);
            change(connection, changes, actor);
            return done;
        });
        refresh();
        return result;
    }

    private void change(Connection connection, Document changes, Audit.Actor actor) throws SQLException {
        Stored stored = PolicyRows.lock(connection);
        DrivePolicy chosen = stored.chosen().with(changes);
        if (chosen.isPrivate() && changes.get(DrivePolicy.PUBLIC_ACCESS).isPresent() && !network.isClosed()) {
            throw FIXED_BY_SETTING.because("an open network lets any node read all chunks, so reading cannot be "
                    + "forbidden; remove " + Setting.OPEN_NETWORK.environmentKey() + ", or choose read");
        }
        for (PolicySetting setting : stored.settings()) {
            if (changes.get(setting.member()).isPresent() && !chosen.with(setting.override()).equals(chosen)) {
                overrule(connection, setting);
            }
        }
        if (!chosen.equals(stored.chosen()) || !PolicyRows.read(connection).inForce().equals(stored.inForce())) {
            PolicyRows.update(connection, chosen);
            Audit.recordSuccess(connection, actor, "change-policy", Format.toJson(changes));
        }
    }

    private void overrule(Connection connection, PolicySetting setting) throws SQLException {
        if (isFixed(setting)) {
            throw FIXED_BY_SETTING.because("the setting " + setting.setting().environmentKey() + " of "
                    + serverOf(setting) + " decides this; remove it there, and restart that server");
        }
        PolicyRows.delete(connection, setting);
    }

    private boolean isFixed(PolicySetting setting) {
        return network.isReachable(setting.node());
    }

    /** Only the first call removes rows: two WARs on one database are one node, and may have different settings. */
    private Stored recordSettings(Connection connection, Stored stored) throws SQLException {
        for (PolicySetting setting : stored.settings()) {
            if (!hasRecordedSettings && setting.node().equals(network.self())) {
                PolicyRows.delete(connection, setting);
            }
        }
        for (PolicySetting own : policies.ownSettings()) {
            PolicyRows.add(connection, own);
        }
        return PolicyRows.read(connection);
    }

    private static boolean isRecorded(PolicySetting own, Stored stored) {
        return stored.settings().stream()
                .anyMatch(setting -> setting.node().equals(own.node()) && setting.member().equals(own.member()));
    }

    /** A slow read that began before a change must not undo it. */
    private synchronized void accept(long read, Stored stored) {
        if (read > acceptedRead) {
            acceptedRead = read;
            policies.accept(stored.inForce());
        }
    }
}
