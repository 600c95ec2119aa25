package apidrive;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import apidrive.access.ClientAddresses;
import apidrive.api.cloudstrype.files.FilesProtocol;
import apidrive.api.dtfc.Tombstones;
import apidrive.api.files.FileRoutes;
import apidrive.api.files.FilesServlet;
import apidrive.api.files.LinkServlet;
import apidrive.api.forward.DirectoryProxy;
import apidrive.api.forward.ForwardedProtocol;
import apidrive.api.hifadhi.HifadhiModule;
import apidrive.api.http.ApiServlet;
import apidrive.api.http.RequestMetrics;
import apidrive.api.http.StoreRateLimit;
import apidrive.api.route.Protocol;
import apidrive.api.sos.BlobProtocol;
import apidrive.api.sos.Blobs;
import apidrive.api.sos.DownloadProtocol;
import apidrive.api.sos.UploadProtocol;
import apidrive.config.NodeConfig;
import apidrive.directory.Annotations;
import apidrive.directory.Catalog;
import apidrive.directory.Contents;
import apidrive.directory.Directory;
import apidrive.directory.HifadhiInstances;
import apidrive.directory.HifadhiSpace;
import apidrive.directory.Links;
import apidrive.directory.Listing;
import apidrive.directory.Spaces;
import apidrive.directory.Trash;
import apidrive.directory.TrashCleanupJob;
import apidrive.directory.account.Accounts;
import apidrive.directory.dump.DumpJob;
import apidrive.directory.dump.DumpList;
import apidrive.drive.Files;
import apidrive.job.Job;
import apidrive.job.JobRunner;
import apidrive.object.read.LocalObjects;
import apidrive.replication.ReplicatedChunks;
import apidrive.sql.Database;

/**
 * The part of a node that serves files and folders, and the protocols that store files. The directory is in a database
 * that this node uses, or on another node that answers the requests.
 */
final class DriveModule implements AutoCloseable {
    private final Directory directory;
    private final Listing listing;
    private final Files files;
    private final Contents contents;
    private final List<ApiServlet> servlets;
    private final Blobs blobs;
    private final DtfcModule dtfc;
    private final HifadhiModule hifadhi;
    private final List<Protocol> protocols;
    private final List<Job> jobs = new ArrayList<>();

    /**
     * {@code database} has the directory, {@code own} the other tables of this node.
     * {@code isReady} tells whether the node can do its work.
     */
    DriveModule(NodeConfig config, Database database, Database own, InstantSource clock, ObjectModule objects,
            ReplicatedChunks chunks, LocalObjects ownObjects, AccessModule access, ClientAddresses addresses, RequestMetrics requestMetrics,
            StoreRateLimit rateLimit, MembershipModule network, BooleanSupplier isReady, DumpList dumps,
            NetworkCapacity capacity) {
        Optional<DirectoryProxy> proxy = access.proxy();
        this.directory = new Directory(database, clock, config.directory().restoreWindow(), network::requireUniqueIdentity);
        this.listing = new Listing(database);
        this.files = new Files(directory, listing, objects.writer(), objects.pinner(), objects.reader());
        this.contents = new Contents(database);
        FileRoutes.Parts parts = new FileRoutes.Parts(files, directory, listing, new Trash(directory, database),
                objects.responder(), chunks, access.authenticator());
        this.servlets = List.of(new FilesServlet(parts, requestMetrics, rateLimit),
                new LinkServlet(parts, new Links(database, clock), requestMetrics, rateLimit));
        this.blobs = new Blobs(new Blobs.Parts(files, directory, listing, objects.writer(), objects.reader(),
                objects.responder(), chunks, addresses), objects.downloadLimit(), rateLimit, config.protocols().sosStrict());
        this.dtfc = new DtfcModule(config, own, new Tombstones(database), this, objects, chunks, ownObjects, network.addresses(),
                rateLimit, addresses, isReady);
        Protocol cloudstrypeFiles = FilesProtocol.of(new FilesProtocol.Parts(files, directory, new Catalog(database),
                new Annotations(directory, database), parts.trash(), access.shares(directory, database),
                new Spaces(database), new Accounts(database), chunks, network::slots, objects.responder(), rateLimit,
                access.authenticator()));
        this.protocols = Stream.of(new UploadProtocol(blobs), new DownloadProtocol(blobs), new BlobProtocol(blobs), dtfc.protocol(),
                        access.cloudstrype(database), cloudstrypeFiles)
                .map(protocol -> proxy.<Protocol>map(to -> new ForwardedProtocol(protocol, to)).orElse(protocol)).toList();
        jobs.add(new TrashCleanupJob(database, config.directory().restoreWindow()));
        this.hifadhi = new HifadhiModule(config.hifadhi(), new HifadhiModule.Parts(files, directory,
                new HifadhiSpace(directory, database, access.shares(directory, database)),
                new HifadhiInstances(database), objects.responder(), objects.downloadLimit(), chunks.writeConcern(null, null),
                rateLimit, access.authenticator(), capacity), proxy, clock);
        jobs.addAll(hifadhi.jobs());
        if (proxy.isEmpty() && config.directory().jdbc().isEmpty()) {
            config.network().key().ifPresent(key ->
                    jobs.add(new DumpJob(database, objects.writer(), objects.pins(), chunks.writeConcern(null, null),
                            key.bytes(), dumps, config.url())));
        }
        if (proxy.isPresent() && !listing.isEmpty()) {
            throw new IllegalStateException("This node has files, but APIDRIVE_DIRECTORY_NODE or a "
                    + "join token says that another node has the files. Start this node without it, download the "
                    + "files with 'apidrive cp -r drive:/ FOLDER', and delete them here. Then "
                    + "start the node with it again, and upload them with 'apidrive cp -r FOLDER/. drive:/'.");
        }
    }

    Directory directory() {
        return directory;
    }

    Listing listing() {
        return listing;
    }

    Files files() {
        return files;
    }

    Contents contents() {
        return contents;
    }

    List<ApiServlet> servlets() {
        return servlets;
    }

    Blobs blobs() {
        return blobs;
    }

    DtfcModule dtfc() {
        return dtfc;
    }

    /** The protocols of other systems. */
    List<Protocol> protocols() {
        return Stream.concat(protocols.stream(), Stream.of(hifadhi.protocol())).toList();
    }

    void start(JobRunner runner) {
        jobs.forEach(runner::start);
    }

    @Override
    public void close() {
        dtfc.close();
        hifadhi.close();
    }
}
