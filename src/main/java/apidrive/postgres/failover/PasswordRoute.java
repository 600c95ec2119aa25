package apidrive.postgres.failover;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.problem.Problem;
import apidrive.directory.base.secret.MasterKey;
import apidrive.postgres.embedded.Passwords;
import apidrive.postgres.raft.RaftRegister;

/** Lets a command with the master key put new passwords into the record. {@link PasswordChange} applies them. */
public final class PasswordRoute {
    private static final String PATH = "/api/peer/directory-passwords";
    private static final int ATTEMPTS = 3;  // the roster may change at the same time
    private static final Duration TIMEOUT = Duration.ofSeconds(10);  // an attempt takes up to two seconds
    private static final int MAX_ANSWER_BYTES = 1_024;

    private PasswordRoute() {
    }

    /** Returns when a full node has recorded new passwords. Throws what {@link PeerClient#call} throws. */
    public static void call(PeerClient client, URI node, MasterKey masterKey) {
        client.call(node, PATH, SwitchRoutes.proof(PATH, client, masterKey), TIMEOUT, MAX_ANSWER_BYTES);
    }

    static PeerRoute of(MasterKey masterKey, Supplier<Optional<RaftRegister>> register) {
        return SwitchRoutes.route(PATH, masterKey, () -> {
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                if (register.get().filter(PasswordRoute::renew).isPresent()) {
                    return;
                }
            }
            throw Problem.NOT_READY.because("this node reaches no majority of the directory's servers");
        });
    }

    private static boolean renew(RaftRegister register) {
        return register.current().filter(value -> {
            GroupRecord record = GroupRecord.parse(value.bytes());
            return register.compareAndSet(value.version(), new GroupRecord(record.roster(), record.passwords(),
                    Optional.of(Passwords.renewed(record.passwords()))).bytes());
        }).isPresent();
    }
}
