package apidrive.app;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.Optional;

import apidrive.api.storage.MemberResource;
import apidrive.cluster.membership.PeerStore;
import apidrive.common.config.MemberConfig;
import apidrive.directory.store.Store;
import apidrive.directory.store.StoreStates;
import apidrive.directory.store.Stores;
import apidrive.http.auth.Authenticator;
import apidrive.piece.StoreConnector;
import apidrive.piece.desktop.MemberListener;
import apidrive.piece.desktop.MemberTls;
import apidrive.piece.desktop.Members;
import apidrive.piece.desktop.ServerCertificate;

/** The part of a node that registers desktop members and accepts their connections. */
final class MemberModule implements AutoCloseable {
    private final MemberConfig config;
    private final Stores stores;
    private final Members members;
    private final Optional<MemberTls> tls;
    private MemberListener listener;

    MemberModule(NodeContext context, Stores stores) {
        this.config = context.config().members();
        this.stores = stores;
        this.members = new Members(id -> stores.find(id).map(Store::address),
                new StoreStates(context.directoryDatabase())::markHealthy);
        this.tls = config.tlsPort().map(port -> createTls(context));
    }

    StoreConnector connector() {
        return members;
    }

    Object resource(Authenticator authenticator) {
        return new MemberResource(authenticator, stores, config, tls.map(MemberTls::fingerprint));
    }

    /** Opens the ports. Throws {@link IllegalStateException} with a message for the operator if that fails. */
    void start() {
        if (config.hasPort()) {
            listener = new MemberListener(members);
            config.port().ifPresent(port -> listen(port, Optional.empty()));
            config.tlsPort().ifPresent(port -> listen(port, tls));
        }
    }

    @Override
    public void close() {
        if (listener != null) {
            listener.close();
        }
    }

    private void listen(int port, Optional<MemberTls> portTls) {
        try {
            listener.listen(new InetSocketAddress(config.host(), port), portTls);
        } catch (IOException e) {
            throw new IllegalStateException("Cannot listen for desktop members on " + config.host() + ":" + port + ": "
                    + e.getMessage(), e);
        }
    }

    /**
     * Derives the self-signed certificate from the directory's key. That key is the same for all WARs that use the
     * directory's database, and survives restarts and a restore from a dump.
     */
    private MemberTls createTls(NodeContext context) {
        byte[] secret = new PeerStore(context.directoryDatabase()).own().key().encoded();
        try {
            Optional<ServerCertificate> configured = config.keyFile().isEmpty() ? Optional.empty()
                    : Optional.of(ServerCertificate.read(config.certificateFile().orElseThrow(),
                            config.keyFile().get()));
            return new MemberTls(ServerCertificate.derive(secret, context.config().url().getHost()), configured);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new IllegalStateException(
                    "APIDRIVE_MEMBER_CERTIFICATE_FILE or APIDRIVE_MEMBER_KEY_FILE cannot be used: " + e, e);
        }
    }
}
