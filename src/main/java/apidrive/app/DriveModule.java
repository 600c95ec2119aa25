package apidrive.app;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import apidrive.api.dav.DavProtocol;
import apidrive.api.dav.DavQueries;
import apidrive.api.files.FileRoutes;
import apidrive.api.files.FilesHandler;
import apidrive.api.files.LinkHandler;
import apidrive.api.files.ZipDownloads;
import apidrive.api.s3.S3Protocol;
import apidrive.api.s3.S3Storage;
import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.common.config.NodeConfig;
import apidrive.common.job.Job;
import apidrive.common.job.JobRunner;
import apidrive.common.sql.Database;
import apidrive.directory.Contents;
import apidrive.directory.Directory;
import apidrive.directory.Listing;
import apidrive.directory.Trash;
import apidrive.directory.TrashCleanupJob;
import apidrive.directory.account.Accounts;
import apidrive.directory.dav.Resources;
import apidrive.directory.dump.DumpJob;
import apidrive.directory.legacy.Annotations;
import apidrive.directory.legacy.Catalog;
import apidrive.directory.legacy.HifadhiInstances;
import apidrive.directory.legacy.HifadhiSpace;
import apidrive.directory.s3.Buckets;
import apidrive.directory.s3.KeyDeletions;
import apidrive.directory.s3.KeyListing;
import apidrive.directory.s3.Keys;
import apidrive.directory.s3.MultipartCleanupJob;
import apidrive.directory.s3.Multiparts;
import apidrive.directory.share.Links;
import apidrive.drive.Services;
import apidrive.drive.Thumbnails;
import apidrive.http.Drives;
import apidrive.http.forward.DirectoryProxy;
import apidrive.http.forward.ForwardedProtocol;
import apidrive.http.limit.UploadRateLimit;
import apidrive.http.route.Handler;
import apidrive.http.route.Protocol;
import apidrive.legacy.cloudstrype.files.FilesParts;
import apidrive.legacy.cloudstrype.files.FilesProtocol;
import apidrive.legacy.hifadhi.HifadhiModule;
import apidrive.legacy.sos.BlobProtocol;
import apidrive.legacy.sos.Blobs;
import apidrive.legacy.sos.DownloadProtocol;
import apidrive.legacy.sos.UploadProtocol;

/**
 * The part of a node that serves files and folders, including the protocols that store files. The node either connects
 * to the directory's database, or forwards requests to the node that hosts it.
 */
final class DriveModule implements AutoCloseable {
    private final Directory directory;
    private final Listing listing;
    private final Contents contents;
    private final List<Handler> handlers;
    private final Blobs blobs;
    private final DtfcModule dtfc;
    private final HifadhiModule hifadhi;
    private final Protocol dav;
    private final List<Protocol> protocols;
    private final Protocol s3;
    private final List<Job> jobs = new ArrayList<>();

    /** {@code isReady} is the readiness check of the node. */
    DriveModule(NodeContext context, StorageModules storage, PieceModule pieces, AccessModule access,
            ClientTraffic traffic, BooleanSupplier isReady) {
        NodeConfig config = context.config();
        Database database = context.directoryDatabase();
        InstantSource clock = context.clock();
        MembershipModule network = storage.network();
        ReplicatedChunks chunks = storage.replication().chunks();
        ObjectModule objects = storage.objects();
        UploadRateLimit rateLimit = traffic.rateLimit();
        Optional<DirectoryProxy> proxy = access.proxy();
        this.directory = new Directory(database, clock, config.directory().restoreWindow(),
                network::requireUniqueIdentity);
        this.listing = new Listing(database);
        this.contents = new Contents(database);
        Drives drives = new Drives(new Services(directory, listing, new Trash(directory, database), chunks,
                objects.writer(), objects.pinner(), objects.reader(), pieces.reader(), objects.downloadLimit()),
                rateLimit);
        FileRoutes.Parts parts = new FileRoutes.Parts(drives, listing, objects.responder(), access.authenticator(),
                new ZipDownloads(listing, objects.downloadLimit()), new Thumbnails());
        this.handlers = List.of(new FilesHandler(parts),
                new LinkHandler(parts, new Links(database, clock), rateLimit));
        this.blobs = new Blobs(drives, objects.responder(), traffic.addresses(), config.protocols().sosStrict());
        this.dtfc = new DtfcModule(context, storage, drives, traffic, isReady);
        Protocol cloudstrypeFiles = FilesProtocol.of(new FilesParts(drives, new Catalog(database),
                new Annotations(directory, database), access.shares(directory, database), context.spaces(),
                new Accounts(database), network::slots, pieces.spaces(), pieces.mover(), objects.responder(),
                access.authenticator()));
        this.protocols = Stream.of(new UploadProtocol(blobs), new DownloadProtocol(blobs), new BlobProtocol(blobs),
                        dtfc.protocol(), access.cloudstrype(database), cloudstrypeFiles)
                .map(protocol -> proxy.<Protocol>map(to -> new ForwardedProtocol(protocol, to)).orElse(protocol))
                .toList();
        S3Storage s3Storage = new S3Storage(new Buckets(directory, database), new Keys(directory, database),
                new KeyDeletions(directory), new KeyListing(database), new Multiparts(directory, database),
                objects.downloadLimit());
        S3Protocol localS3 = new S3Protocol(drives, s3Storage, access.accessKeys(database), access.authenticator(),
                config.protocols().s3Domain(), clock);
        this.s3 = proxy.map(localS3::forwardedTo).orElse(localS3);
        DavProtocol localDav = new DavProtocol(drives, new DavQueries(directory, new Resources(database),
                context.spaces(), access.shares(directory, database)), objects.responder(),
                access.authenticator());
        this.dav = proxy.map(localDav::forwardedTo).orElse(localDav);
        jobs.add(new TrashCleanupJob(database, config.directory().restoreWindow()));
        jobs.add(new MultipartCleanupJob(database, config.directory().restoreWindow()));
        NetworkCapacity capacity =
                new NetworkCapacity(network.membership(), storage.local().service(), config.network().copies());
        this.hifadhi = new HifadhiModule(config.hifadhi(), new HifadhiModule.Parts(drives,
                new HifadhiSpace(directory, database, access.shares(directory, database)),
                new HifadhiInstances(database), objects.responder(), objects.downloadLimit(),
                access.authenticator(), capacity), proxy, clock);
        jobs.addAll(hifadhi.jobs());
        if (config.directory().isLocal()) {
            config.network().key().ifPresent(key ->
                    jobs.add(new DumpJob(database, objects.writer(), objects.pins(), chunks.writeConcern(null, null),
                            key.bytes(), network.dumps(), config.url())));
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

    Contents contents() {
        return contents;
    }

    List<Handler> handlers() {
        return handlers;
    }

    Blobs blobs() {
        return blobs;
    }

    DtfcModule dtfc() {
        return dtfc;
    }

    /** The protocols of other systems. */
    List<Protocol> protocols() {
        return Stream.concat(protocols.stream(), Stream.of(hifadhi.protocol(), s3, dav)).toList();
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
