package apidrive.directory.people.credential;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.config.PublicAccess;
import apidrive.common.config.S3Key;
import apidrive.common.config.Setting;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.base.secret.TokenText;
import apidrive.directory.features.policy.DirectoryPolicy;
import apidrive.directory.features.policy.DrivePolicy;
import apidrive.directory.people.account.AccountNames;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.protocols.s3.Buckets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The access key from a node's settings. It belongs to the account {@value AccountNames#OF_SETTINGS}. Its secret is
 * not stored, so the key works only on nodes that have the settings, and ends when they are removed. Thread-safe.
 *
 * <p>The account and the buckets are created when the key is first used. Creating them at the start was rejected: a
 * node that has lost its disk, or waits for a restore, is recognized by its empty directory.
 */
public final class ConfiguredKey {
    private static final String EXISTS = "SELECT FROM directory.credential WHERE id = ?";
    private static final String LOOPBACK = "127.0.0.1";  // the node itself is the client
    private static final Audit.Actor ACTOR = new Audit.Actor("settings", null);
    /** The preselected answers of the page that creates the first account. */
    private static final Map<String, Object> PRIVATE = Map.of(DrivePolicy.PUBLIC_ACCESS, PublicAccess.NONE.text(),
            DrivePolicy.OLDER_PROTOCOLS, List.of());
    private static final Logger LOG = LoggerFactory.getLogger(ConfiguredKey.class);

    private final S3Key settings;
    private final Database database;
    private final DirectoryPolicy policy;
    private final Buckets buckets;
    private volatile boolean isSetUp;

    public ConfiguredKey(S3Key settings, Database database, DirectoryPolicy policy, Buckets buckets) {
        this.settings = settings;
        this.database = database;
        this.policy = policy;
        this.buckets = buckets;
    }

    /** Returns the key if it has this id; empty if it was revoked since the start, or its account is disabled. */
    public Optional<AccessKeys.Key> find(String id) {
        if (!id.equals(settings.id())) {
            return Optional.empty();
        }
        if (!isSetUp) {
            setUp();
        }
        return new Credentials(database).find(Credential.OF_SETTINGS).map(credential -> new AccessKeys.Key(id,
                credential.identity(), settings.secret(), credential.endsAt(), Optional.empty()));
    }

    private synchronized void setUp() {
        if (isSetUp) {
            return;
        }
        if (!policy.refresh().isClaimed()) {
            PRIVATE.forEach(this::choose);
        }
        Account account = database.inTransaction(ConfiguredKey::createAccountAndCredential);
        Caller caller = new Caller(account.name(), LOOPBACK, false, Optional.of(account.id()), Optional.empty(),
                List.of());
        settings.buckets().forEach(name -> createBucket(name, caller));
        policy.refresh();
        isSetUp = true;
    }

    private void choose(String member, Object value) {
        try {
            policy.change(new Document().with(member, value), ACTOR, _ -> null);
        } catch (ProblemException e) {
            if (e.problem() != Problem.FIXED_BY_SETTING) {  // an explicit setting wins
                throw e;
            }
        }
    }

    /** A full or disabled account must not keep the key from answering, for example to delete objects. */
    private void createBucket(String name, Caller caller) {
        try {
            buckets.create(caller.name(), name, caller);
        } catch (ProblemException e) {
            if (!e.problem().isRefusal()) {
                throw e;
            }
            LOG.warn("bucket of the settings not created name={}: {}", name, e.detail());
        }
    }

    private static Account createAccountAndCredential(Connection connection) throws SQLException {
        Account account = Accounts.lockAccountOfSettings(connection, ACTOR);
        if (!Sql.exists(connection, EXISTS, Credential.OF_SETTINGS)) {
            String name = Setting.S3_ACCESS_KEY.environmentKey();
            TokenText unused = new TokenText(Credential.OF_SETTINGS, Secret.random());
            Credentials.insert(connection, unused, new Credential.Draft(
                    Optional.of(account.id()), Credential.Kind.ACCESS_KEY, name, false, Optional.empty()));
            Audit.recordSuccess(connection, ACTOR, "create-access-key", name);
        }
        return account;
    }
}
