package apidrive;

import java.util.function.BooleanSupplier;

import apidrive.access.ClientAddresses;
import apidrive.api.dtfc.CopyRules;
import apidrive.api.dtfc.DownloadHandler;
import apidrive.api.dtfc.DtfcFiles;
import apidrive.api.dtfc.DtfcProtocol;
import apidrive.api.dtfc.MethodSwitches;
import apidrive.api.dtfc.PeerFetch;
import apidrive.api.dtfc.PeerList;
import apidrive.api.dtfc.PeerReader;
import apidrive.api.dtfc.Tombstones;
import apidrive.api.dtfc.UploadHandler;
import apidrive.api.http.StoreRateLimit;
import apidrive.api.route.Protocol;
import apidrive.config.NodeConfig;
import apidrive.object.read.LocalObjects;
import apidrive.peer.transport.PeerAddress;
import apidrive.replication.ReplicatedChunks;
import apidrive.sql.Database;

/** The part of a node that serves clients of dtfc. */
final class DtfcModule implements AutoCloseable {
    private final MethodSwitches switches;
    private final Tombstones tombstones;
    private final DtfcFiles contents;
    private final PeerReader peers;
    private final Protocol protocol;

    /**
     * {@code own} finds objects whose chunks are all on this node. {@code peers} decides which addresses this node may
     * call; {@code isReady} tells whether the node can do its work.
     */
    DtfcModule(NodeConfig config, Database database, Tombstones tombstones, DriveModule drive, ObjectModule objects, ReplicatedChunks chunks,
            LocalObjects own, PeerAddress peers, StoreRateLimit rateLimit, ClientAddresses addresses,
            BooleanSupplier isReady) {
        NodeConfig.Dtfc settings = config.protocols().dtfc();
        this.switches = new MethodSwitches(database);
        this.tombstones = tombstones;
        this.contents = new DtfcFiles(drive.files(), drive.directory(), drive.listing(), objects.reader(), tombstones,
                settings.deletedStays());
        UploadHandler uploads = new UploadHandler(objects.writer(), chunks, contents, rateLimit, new CopyRules(settings.copies()),
                addresses);
        DownloadHandler downloads = new DownloadHandler(objects.reader(), own, objects.responder());
        this.peers = new PeerReader(peers, PeerReader.Patience.USUAL, config.objects().most());
        PeerFetch peerFetch = new PeerFetch(new PeerList(settings.peerFile(), config.url(), peers), this.peers, uploads, contents);
        this.protocol = new DtfcProtocol(uploads, downloads, peerFetch, contents, switches, isReady, settings, addresses);
    }

    Tombstones tombstones() {
        return tombstones;
    }

    MethodSwitches switches() {
        return switches;
    }

    DtfcFiles contents() {
        return contents;
    }

    Protocol protocol() {
        return protocol;
    }

    @Override
    public void close() {
        peers.close();
    }
}
