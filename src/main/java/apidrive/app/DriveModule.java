package apidrive.app;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

import apidrive.api.accounts.ReadResource;
import apidrive.api.admin.drive.FileAdminResource;
import apidrive.api.admin.drive.LogResource;
import apidrive.api.admin.drive.SearchIndexResource;
import apidrive.api.dav.DavMethods;
import apidrive.api.dav.DavProtocol;
import apidrive.api.dav.DavQueries;
import apidrive.api.files.ChangesHandler;
import apidrive.api.files.FileRoutes;
import apidrive.api.files.FilesHandler;
import apidrive.api.files.LinkHandler;
import apidrive.api.files.OpeningRoutes;
import apidrive.api.files.PartRoutes;
import apidrive.api.files.RestrictRoutes;
import apidrive.api.files.ZipDownloads;
import apidrive.api.s3.S3Protocol;
import apidrive.api.s3.S3Storage;
import apidrive.api.storage.WebhookResource;
import apidrive.backup.intake.FileImportResource;
import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.cluster.status.NetworkCapacity;
import apidrive.common.config.NodeConfig;
import apidrive.common.health.Topic;
import apidrive.common.job.Job;
import apidrive.common.job.JobRunner;
import apidrive.common.sql.Database;
import apidrive.common.wire.Chunk;
import apidrive.directory.base.connection.DirectoryDisk;
import apidrive.directory.base.connection.GuardedClockJob;
import apidrive.directory.base.connection.JobLock;
import apidrive.directory.base.connection.SparseIndexJob;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.features.access.AcceptedBuckets;
import apidrive.directory.features.access.BucketAccess;
import apidrive.directory.features.access.BucketGuests;
import apidrive.directory.features.access.BucketNames;
import apidrive.directory.features.imported.ImportedFiles;
import apidrive.directory.features.lock.LockExpiryJob;
import apidrive.directory.features.lock.Locks;
import apidrive.directory.features.news.AlertJob;
import apidrive.directory.features.news.NewsMailJob;
import apidrive.directory.features.owner.StagedObjects;
import apidrive.directory.features.share.EndedSharesJob;
import apidrive.directory.features.share.Shares;
import apidrive.directory.features.thumbnail.ThumbnailCleanupJob;
import apidrive.directory.features.thumbnail.ThumbnailStore;
import apidrive.directory.features.webhook.BucketNotifications;
import apidrive.directory.features.webhook.Webhooks;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.content.CopyReportJob;
import apidrive.directory.files.content.InlineUsageJob;
import apidrive.directory.files.history.HistoryJob;
import apidrive.directory.files.history.LogCleanupJob;
import apidrive.directory.files.index.ReindexJob;
import apidrive.directory.files.index.TextIndex;
import apidrive.directory.files.index.TextSpacesJob;
import apidrive.directory.files.listing.Listing;
import apidrive.directory.files.log.Activity;
import apidrive.directory.files.log.AdministratorReads;
import apidrive.directory.files.log.ChangeFeed;
import apidrive.directory.files.log.FoldJob;
import apidrive.directory.files.log.ReadLog;
import apidrive.directory.files.log.ReadSearch;
import apidrive.directory.files.rewind.RewindJob;
import apidrive.directory.files.rewind.Rewinds;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.trash.TrashCleanupJob;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.account.RestrictedFolders;
import apidrive.directory.people.credential.ConfiguredKey;
import apidrive.directory.people.credential.FileAddresses;
import apidrive.directory.people.ldap.LdapJob;
import apidrive.directory.protocols.dav.Resources;
import apidrive.directory.protocols.legacy.Annotations;
import apidrive.directory.protocols.legacy.Catalog;
import apidrive.directory.protocols.legacy.HifadhiInstances;
import apidrive.directory.protocols.legacy.HifadhiSpace;
import apidrive.directory.protocols.multipart.MultipartCleanupJob;
import apidrive.directory.protocols.multipart.Multiparts;
import apidrive.directory.protocols.s3.BucketLocks;
import apidrive.directory.protocols.s3.BucketSettings;
import apidrive.directory.protocols.s3.Buckets;
import apidrive.directory.protocols.s3.KeyDeletions;
import apidrive.directory.protocols.s3.KeyListing;
import apidrive.directory.protocols.s3.Keys;
import apidrive.directory.protocols.s3.LifecycleJob;
import apidrive.directory.protocols.s3.Lifecycles;
import apidrive.directory.protocols.s3.VersionLocks;
import apidrive.directory.protocols.sync.SyncUploads;
import apidrive.drive.Services;
import apidrive.drive.TextIndexJob;
import apidrive.drive.preview.OfficePdfs;
import apidrive.drive.preview.Texts;
import apidrive.drive.preview.Thumbnails;
import apidrive.drive.webhook.Receivers;
import apidrive.drive.webhook.WebhookJob;
import apidrive.http.Drives;
import apidrive.http.download.ObjectResponder;
import apidrive.http.route.Handler;
import apidrive.http.route.Protocol;
import apidrive.legacy.cloudstrype.files.FilesParts;
import apidrive.legacy.cloudstrype.files.FilesProtocol;
import apidrive.legacy.hifadhi.HifadhiModule;
import apidrive.legacy.hifadhi.HifadhiResource;
import apidrive.legacy.sos.BlobProtocol;
import apidrive.legacy.sos.Blobs;
import apidrive.legacy.sos.DownloadProtocol;
import apidrive.legacy.sos.SosResource;
import apidrive.legacy.sos.UploadProtocol;
import apidrive.parser.Parsers;

/** The part of a node that serves files and folders, including the protocols that store files. */
final class DriveModule implements AutoCloseable {
    private final NodeContext context;
    private final AccessModule access;
    private final Directory directory;
    private final Listing listing;
    private final InlineUsageJob inline;
    private final ReadLog reads;
    private final Drives drives;
    private final ObjectResponder responder;
    private final List<Handler> handlers;
    private final Blobs blobs;
    private final DtfcModule dtfc;
    private final HifadhiModule hifadhi;
    private final List<Protocol> protocols;
    private final Receivers receivers;
    private final WebhookJob webhookJob;
    private final Parsers parsers = new Parsers();
    private final List<Job> jobs = new ArrayList<>();

    /** {@code isReady} is the readiness check of the node. */
    DriveModule(NodeContext context, StorageModules storage, PieceModule pieces, AccessModule access,
            ClientTraffic traffic, BooleanSupplier isReady) {
        NodeConfig config = context.config();
        Database database = context.directoryDatabase();
        MembershipModule network = storage.network();
        ReplicatedChunks chunks = storage.replication().chunks();
        ObjectModule objects = storage.objects();
        this.context = context;
        this.access = access;
        this.responder = objects.responder();
        DirectoryDisk disk = context.directory().disk(network.view().self(), context.disk());
        Function<Database, Directory> directoryOn = tables -> new Directory(tables,
                () -> context.directory().connection().identity().id(), context.clock(),
                config.directory().restoreWindow(), network::requireUniqueIdentity,
                (connection, owner) -> objects.owners().limits().check(connection, owner, 0), disk::room);
        this.directory = directoryOn.apply(database);
        this.listing = new Listing(database);
        NetworkCapacity capacity = objects.owners().networkCapacity();
        this.inline = new InlineUsageJob(database, context.directory().connection()::isUp, disk, capacity,
                config.chunks().slots() * Chunk.MAX_BYTES);
        context.health().add(Topic.SMALL_FILES, inline::check);
        this.reads = new ReadLog(database, context.clock(), () -> access.policies().current().readLogDays() > 0,
                () -> disk.room() > 0);
        Services services = new Services(directory, listing, new Trash(directory, database), chunks,
                objects.writer(), objects.pinner(), objects.reader(), pieces.reader(), pieces.direct(),
                new StagedObjects(directory, database), objects.owners().limits(), objects.owners().accessChecks(),
                new AdministratorReads(database, context.clock()), reads, new Activity(database),
                new Rewinds(directory, database), inline);
        this.drives = new Drives(services, traffic.rateLimit());

        Shares shares = access.shares(directory, database);
        ThumbnailStore thumbnails = thumbnailStore(database, disk);
        Texts texts = new Texts(parsers, thumbnails);
        OfficePdfs pdfs = new OfficePdfs(parsers, thumbnails);
        FileRoutes.Parts files = new FileRoutes.Parts(drives, listing, responder, access.authenticator(),
                new ZipDownloads(listing),
                new Thumbnails(parsers, thumbnails, pdfs, config.allowsUnconfinedConverters()), texts, pdfs);
        FileAddresses addresses = new FileAddresses(database);
        LinkHandler links = new LinkHandler(files, access.links(database), traffic.rateLimit());
        this.handlers = List.of(new FilesHandler(files, new PartRoutes(new SyncUploads(directory, database)),
                new RestrictRoutes(new RestrictedFolders(directory, database)),
                new OpeningRoutes(new Locks(directory), addresses, access.authenticator())),
                new ChangesHandler(new ChangeFeed(database), access.authenticator()),
                links);
        this.blobs = new Blobs(drives, responder, access.authenticator(), config.protocols().sosStrict());
        this.dtfc = new DtfcModule(context, storage, drives, traffic, access.authenticator(), parsers, isReady);
        this.hifadhi = new HifadhiModule(config.hifadhi(), new HifadhiModule.Parts(drives,
                new HifadhiSpace(directory, database, shares), new HifadhiInstances(database), responder,
                access.authenticator(), capacity),
                context.clock());
        Protocol cloudstrypeFiles = FilesProtocol.of(new FilesParts(drives, new Catalog(database),
                new Annotations(directory, database), shares, context.spaces(), new Accounts(database),
                network::slots, pieces.spaces(), pieces.mover(), responder, access.authenticator()));
        DavMethods dav = new DavMethods(drives,
                new DavQueries(directory, new Resources(database), context.spaces(), shares, access.policies()),
                responder);
        this.protocols = List.of(new UploadProtocol(blobs), new DownloadProtocol(blobs), new BlobProtocol(blobs),
                dtfc.protocol(), access.cloudstrype(database), cloudstrypeFiles, hifadhi.protocol(),
                s3(database, isReady), new DavProtocol(dav, access.authenticator(), addresses),
                new SyncModule(context, access, directory, drives, dav, responder, files.thumbnails(), links)
                        .protocol());

        JobLock lock = context.jobLock();
        jobs.add(lock.guard(new CopyReportJob(lock.database(), network.view(), storage.replication().copyReporter())));
        jobs.add(new GuardedClockJob(context.guardedClock(), context.directory().connection(), lock));
        if (context.directory().isFullNode()) {
            context.health().poll(Topic.CLOCK, context.guardedClock()::check);
        }
        jobs.add(lock.guard(new TrashCleanupJob(lock.database(), config.directory().restoreWindow())));
        jobs.add(lock.guard(new HistoryJob(lock.database(), config.directory().restoreWindow(),
                capacity::ifComplete)));
        jobs.add(lock.guard(new LogCleanupJob(lock.database())));
        jobs.add(lock.guard(new FoldJob(lock.database())));
        jobs.add(lock.guard(new TextSpacesJob(lock.database())));
        jobs.add(lock.guard(new ReindexJob(lock.database())));
        jobs.add(lock.guard(new SparseIndexJob(database)));
        jobs.add(lock.guard(new TextIndexJob(lock.database(), services, texts, disk)));
        jobs.add(lock.guard(new RewindJob(directory, lock.database())));
        jobs.add(lock.guard(new LifecycleJob(directoryOn.apply(lock.database()), lock.database())));
        jobs.add(lock.guard(new MultipartCleanupJob(lock.database(), config.directory().restoreWindow())));
        jobs.add(lock.guard(new EndedSharesJob(lock.database())));
        jobs.add(lock.guard(new LockExpiryJob(lock.database())));
        jobs.add(lock.guard(new LdapJob(lock.database(), context.directory().masterKey())));
        jobs.add(lock.guard(new AlertJob(lock.database())));
        jobs.add(new NewsMailJob(database, context.directory().connection()::isUp, access.mailer(),
                config.publicUrl()));
        jobs.add(disk);
        jobs.add(inline);
        jobs.add(reads);
        jobs.addAll(hifadhi.jobs());
        this.receivers =
                new Receivers(config.clouds().allowsPrivate(), context.directory().masterKey(), context.clock());
        this.webhookJob = new WebhookJob(lock.database(), receivers, context.clock());
        jobs.add(lock.guard(webhookJob));
    }

    Directory directory() {
        return directory;
    }

    Drives drives() {
        return drives;
    }

    InlineUsageJob inline() {
        return inline;
    }

    ReadLog reads() {
        return reads;
    }

    List<Object> resources() {
        Database database = context.directoryDatabase();
        return List.of(new FileImportResource(new ImportedFiles(directory, database), drives),
                new ReadResource(access.authenticator(), new ReadSearch(database, reads),
                        access.shares(directory, database)),
                new WebhookResource(access.authenticator(),
                        new Webhooks(directory, database, access.stores(database)::mayAdd), receivers));
    }

    List<Handler> handlers() {
        return handlers;
    }

    /** The admin routes for files, and those of the older protocols. */
    List<Object> adminResources(Audit audit) {
        Database database = context.directoryDatabase();
        return Stream.concat(Stream.of(new FileAdminResource(database, directory, listing, audit),
                new LogResource(database, new ReadSearch(database, reads)), new HifadhiResource(database),
                new SearchIndexResource(new TextIndex(database)), new SosResource(blobs, audit)),
                dtfc.adminResources(audit)).toList();
    }

    /** The protocols of other systems. */
    List<Protocol> protocols() {
        return protocols;
    }

    void start(JobRunner runner) {
        jobs.forEach(runner::start);
    }

    @Override
    public void close() {
        dtfc.close();
        hifadhi.close();
        webhookJob.close();
        receivers.close();
        parsers.close();
    }

    /** Thumbnails get as much room in the directory as small files. */
    private ThumbnailStore thumbnailStore(Database database, DirectoryDisk disk) {
        ThumbnailCleanupJob cleanup = new ThumbnailCleanupJob(database, context.directory().connection()::isUp,
                disk::mayGrow, inline.maxBytes());
        jobs.add(cleanup);
        return new ThumbnailStore(database, cleanup, context.clock());
    }

    private Protocol s3(Database database, BooleanSupplier isReady) {
        S3Storage storage = new S3Storage(new Buckets(directory, database), new BucketSettings(directory, database),
                new Keys(directory, database), new KeyDeletions(directory), new KeyListing(database),
                new Multiparts(directory, database), new BucketAccess(directory, database), new BucketNames(database),
                new BucketGuests(database), new AcceptedBuckets(database),
                new BucketNotifications(database), new Lifecycles(directory, database),
                new BucketLocks(directory, database), new VersionLocks(directory, database));
        Optional<ConfiguredKey> configured = context.config().protocols().s3Key()
                .map(key -> new ConfiguredKey(key, database, access.storedPolicy(), storage.buckets()));
        return new S3Protocol(drives, storage, access.accessKeys(database), configured, access.temporaryKeys(),
                access.authenticator(), context.config().protocols().s3Domain(), context.clock(), isReady);
    }
}
