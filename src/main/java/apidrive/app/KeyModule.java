package apidrive.app;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.nio.ByteBuffer;
import java.util.List;

import apidrive.api.admin.drive.MasterKeyResource;
import apidrive.api.admin.network.JoinTokenResource;
import apidrive.api.node.JoinResource;
import apidrive.backup.keys.NodeKeys;
import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.Member;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.config.KeyRing;
import apidrive.common.job.JobRunner;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.dumps.key.KeyStatus;
import apidrive.directory.dumps.key.ReencryptionJob;
import apidrive.directory.dumps.key.SavedMasterKeys;
import apidrive.directory.dumps.key.StoredSecrets;
import apidrive.directory.people.join.JoinTokens;
import apidrive.http.auth.Authenticator;

/** The part of a node that gives the drive's keys to new nodes, and helps to replace them. */
final class KeyModule {
    private final NodeContext context;
    private final NodeKeys keys;
    private final MemberTable members;

    KeyModule(NodeContext context, MemberTable members) {
        this.context = context;
        this.keys = context.keys();
        this.members = members;
    }

    List<Object> resources(Authenticator authenticator) {
        boolean givesTokens = context.config().network().remoteJoinTokens();
        return List.of(new JoinTokenResource(this::joinTokens, context.config().url(), givesTokens),
                new JoinResource(this::joinTokens, context.directory().connection()::identity, authenticator::client),
                new MasterKeyResource(() -> new SavedMasterKeys(context.directoryDatabase(), masterKey()),
                        context.config().access().masterKeyFile().toString()));
    }

    /** The routes that the nodes of a closed network call. */
    List<PeerRoute> routes() {
        return keys.network().stream().<PeerRoute>map(ring -> new PeerRoute.Of(KeyStatus.PATH, 0, false,
                (sender, body) -> List.of(ByteBuffer.wrap(status(ring).bytes())))).toList();
    }

    void start(JobRunner jobs) {
        keys.master().ifPresent(key ->
                jobs.start(context.jobLock().guard(new ReencryptionJob(context.jobLock().database(), key))));
    }

    private JoinTokens joinTokens() {
        KeyRing networkKey = keys.network().orElseThrow(() ->
                FORBIDDEN.because("this network is open: servers join it with its URL, and need no token"));
        return new JoinTokens(context.directoryDatabase(), context.config().network(), networkKey, masterKey());
    }

    private MasterKey masterKey() {
        return keys.master().orElseThrow(() -> FORBIDDEN.because("this is a storage node: ask a full node"));
    }

    private KeyStatus status(KeyRing networkKey) {
        return new KeyStatus(networkKey.fingerprints(),
                keys.master().map(key -> key.ring().fingerprints()).orElse(List.of()),
                keys.master().filter(key -> new StoredSecrets(context.directoryDatabase(), key).needsOtherKey())
                        .isPresent(),
                servers());
    }

    private List<String> servers() {
        return members.all().map(Member::profile).filter(profile -> profile.declared() != AnnouncedState.LEFT)
                .map(profile -> profile.url().toString()).toList();
    }
}
