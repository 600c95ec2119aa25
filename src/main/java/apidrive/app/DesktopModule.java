package apidrive.app;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.function.Supplier;

import apidrive.api.storage.DesktopResource;
import apidrive.common.config.DesktopConfig;
import apidrive.common.job.JobRunner;
import apidrive.common.tls.CertificateJob;
import apidrive.common.tls.ServerCertificate;
import apidrive.common.wire.Digest;
import apidrive.directory.base.connection.FullNodeList;
import apidrive.directory.features.store.Store;
import apidrive.directory.features.store.StoreStates;
import apidrive.directory.features.store.Stores;
import apidrive.http.auth.Authenticator;
import apidrive.piece.desktop.DesktopListener;
import apidrive.piece.desktop.DesktopNodes;
import apidrive.piece.desktop.DesktopRelay;
import apidrive.piece.desktop.DesktopTls;
import apidrive.piece.desktop.Desktops;

/** The part of a node that registers desktop members and accepts their connections. */
final class DesktopModule implements AutoCloseable {
    private final DesktopConfig config;
    private final Stores stores;
    private final Desktops members;
    private final DesktopNodes nodes;
    private final DesktopRelay relay;
    private final Supplier<Digest> fingerprint;
    private final Optional<CertificateJob> configured;
    private final Optional<DesktopTls> tls;
    private DesktopListener listener;
    private volatile ServerCertificate selfSigned;

    DesktopModule(NodeContext context, Stores stores, FullNodeList fullNodes, MembershipModule network) {
        this.config = context.config().members();
        this.stores = stores;
        this.nodes = new DesktopNodes(fullNodes, network.view());
        this.members = new Desktops(id -> stores.find(id).map(Store::address),
                new StoreStates(context.directoryDatabase())::markHealthy, nodes::addresses);
        this.relay = new DesktopRelay(members, nodes, network.client(), context.directory().connection()::identity,
                id -> stores.find(id).map(Store::owner).orElse(""));
        this.fingerprint = () -> selfSigned(context).fingerprint();
        this.configured = config.tlsPort().flatMap(_ -> context.config().serve().tls()).map(CertificateJob::new);
        this.tls = config.tlsPort().map(_ -> createTls(context));
    }

    /** Opens members as stores, and is the route through which other nodes reach the members of this one. */
    DesktopRelay relay() {
        return relay;
    }

    Object resource(Authenticator authenticator) {
        return new DesktopResource(authenticator, stores, config, nodes, fingerprint);
    }

    /** Opens the ports. Throws {@link IllegalStateException} with a message for the operator if that fails. */
    void start(JobRunner jobs) {
        configured.ifPresent(jobs::start);
        if (config.hasPort()) {
            listener = new DesktopListener(members);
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

    private void listen(int port, Optional<DesktopTls> portTls) {
        try {
            listener.listen(new InetSocketAddress(config.host(), port), portTls);
        } catch (IOException e) {
            throw new IllegalStateException("Cannot listen for desktop members on " + config.host() + ":" + port + ": "
                    + e.getMessage(), e);
        }
    }

    /**
     * Derives the self-signed certificate from the directory's key, at the first use: a node starts without the
     * directory. That key is the same for all full nodes, and survives restarts and a restore from a dump.
     */
    private ServerCertificate selfSigned(NodeContext context) {
        if (selfSigned == null) {
            byte[] secret = context.directory().connection().identity().key().encoded();
            try {
                selfSigned = ServerCertificate.derive(secret, context.config().url().getHost());
            } catch (IOException | GeneralSecurityException e) {
                throw new IllegalStateException("this Java cannot create the certificate for desktop members", e);
            }
        }
        return selfSigned;
    }

    private DesktopTls createTls(NodeContext context) {
        try {
            return new DesktopTls(() -> selfSigned(context),
                    () -> configured.map(CertificateJob::current).orElseGet(() -> selfSigned(context)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java cannot offer TLS to desktop members", e);
        }
    }
}
