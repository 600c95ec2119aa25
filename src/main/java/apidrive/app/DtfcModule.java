package apidrive.app;

import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import apidrive.cluster.transport.PeerAddress;
import apidrive.common.config.NodeConfig;
import apidrive.directory.base.identity.Audit;
import apidrive.http.Drives;
import apidrive.http.auth.Authenticator;
import apidrive.http.route.Protocol;
import apidrive.legacy.dtfc.CopyRules;
import apidrive.legacy.dtfc.DownloadHandler;
import apidrive.legacy.dtfc.DtfcFiles;
import apidrive.legacy.dtfc.DtfcProtocol;
import apidrive.legacy.dtfc.DtfcPurgeResource;
import apidrive.legacy.dtfc.DtfcResource;
import apidrive.legacy.dtfc.MethodSwitches;
import apidrive.legacy.dtfc.PeerFetch;
import apidrive.legacy.dtfc.PeerList;
import apidrive.legacy.dtfc.PeerReader;
import apidrive.legacy.dtfc.Purge;
import apidrive.legacy.dtfc.Tombstones;
import apidrive.legacy.dtfc.UploadHandler;
import apidrive.parser.Parsers;

/** The part of a node that serves clients of dtfc. */
final class DtfcModule implements AutoCloseable {
    private final NodeContext context;
    private final MethodSwitches switches;
    private final Tombstones tombstones;
    private final DtfcFiles contents;
    private final PeerReader peers;
    private final Protocol protocol;

    /** {@code isReady} is the readiness check of the node. */
    DtfcModule(NodeContext context, StorageModules storage, Drives drives, ClientTraffic traffic,
            Authenticator authenticator, Parsers parsers, BooleanSupplier isReady) {
        NodeConfig config = context.config();
        PeerAddress peerAddresses = storage.network().addresses();
        NodeConfig.Dtfc settings = config.protocols().dtfc();
        this.context = context;
        this.switches = new MethodSwitches(context.directoryDatabase());
        this.tombstones = new Tombstones(context.directoryDatabase(),
                owner -> connection -> storage.objects().owners().limits().check(connection, owner, 0));
        this.contents = new DtfcFiles(drives, tombstones, settings.permanentDeletes());
        UploadHandler uploads = new UploadHandler(drives, contents, new CopyRules(settings.copies()), authenticator);
        DownloadHandler downloads = new DownloadHandler(drives, storage.objects().responder(), parsers);
        this.peers = new PeerReader(peerAddresses, PeerReader.Timeouts.DEFAULT, config.maxObjectBytes());
        PeerFetch peerFetch = new PeerFetch(new PeerList(settings.peerFile(), config.url(), peerAddresses), peers,
                uploads, contents);
        this.protocol = new DtfcProtocol(uploads, downloads, peerFetch, contents, switches, isReady, settings,
                traffic.addresses());
    }

    Stream<Object> adminResources(Audit audit) {
        return Stream.of(new DtfcResource(context.directoryDatabase(), switches, tombstones, audit),
                new DtfcPurgeResource(new Purge(contents, context.guardedClock()), audit));
    }

    Protocol protocol() {
        return protocol;
    }

    @Override
    public void close() {
        peers.close();
    }
}
