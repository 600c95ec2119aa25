package apidrive.drive.upload;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.Optional;
import java.util.stream.LongStream;

import apidrive.cluster.replication.write.WriteConcern;
import apidrive.common.gate.Admission;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.HashingStream;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.CredentialLimit;
import apidrive.directory.features.store.Store;
import apidrive.directory.files.quota.Ledger;
import apidrive.directory.files.space.SpaceSettings;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.PrivateContent;
import apidrive.directory.files.version.VersionDraft;
import apidrive.drive.Services;
import apidrive.object.ContentEncoding;
import apidrive.object.ContentKey;
import apidrive.object.ObjectHasher;
import apidrive.object.PrivateUpload;
import apidrive.object.Uploader;
import apidrive.object.owner.AccessCheckJob;
import apidrive.object.owner.Room;
import apidrive.object.read.InlineBytes;
import apidrive.object.read.OpenObject;
import apidrive.object.read.RangeReader;
import apidrive.object.write.ChunkTerms;
import apidrive.object.write.ObjectWriter;
import apidrive.object.write.UncommittedObject;
import apidrive.object.write.UploadPreconditions;
import apidrive.piece.large.DirectUpload;
import apidrive.piece.large.DirectUploads;

/**
 * Stores the bytes of one request in the form that their space needs: inline, as chunks or in the object store, and
 * encrypted or not.
 */
public record ContentWriter(Services services, Caller caller, WriteConcern writeConcern, UploadLimit limit,
        Admission admission) {
    /** Pinning this many bytes counts as one chunk: it adds rows, which outlive the file by the restore window. */
    private static final long PINNED_PER_CHUNK = 1 << 20;

    /** Checks the largest size and the quota. Not the rate limit: a resumable upload has paid for its chunks. */
    public void requireRoom(long room, long length) {
        services.writer().requireAllowed(length, UploadPreconditions.NONE);
        new Room(room, Ledger::overQuota).require(length);
    }

    /**
     * Whether an upload of this length, or -1, is checked before its bytes are read. For one chunk, asking the
     * directory twice would cost more than it can save. But a link, or a credential with fewer rights, must not store
     * even one chunk without the right to do so.
     */
    public boolean needsEarlyCheck(String space, long length) {
        CredentialLimit rights = caller.limit();
        boolean isLimited = rights.isLimited()
                && !(rights.isWholeSpace() && rights.path().orElseThrow().space().equals(space));
        boolean isStranger = !FilePath.isPublic(space) && (caller.account().isEmpty() || caller.isGuest());
        return length < 0 || length > Chunk.MAX_BYTES || isLimited || caller.isLink() || isStranger;
    }

    /** Runs the early check for the file at a path, if the upload {@linkplain #needsEarlyCheck needs it}. */
    public Destination check(FilePath path, long length, Precondition condition) {
        return destination(path, needsEarlyCheck(path.space(), length)
                ? services.directory().requirePut(path, caller, condition) : Long.MAX_VALUE);
    }

    /** Returns the destination of the file at a path, for which {@code room} bytes fit the quota. */
    public Destination destination(FilePath path, long room) {
        return new Destination(path.space(), room,
                () -> services.directory().requirePut(path, caller, Precondition.NONE));
    }

    /** Reads and stores the bytes. Throws like {@link apidrive.drive.Drive#store}. */
    public StoredUpload store(Destination destination, Upload upload) throws IOException {
        return store(destination, upload, mayBeInline(destination, upload.length()));
    }

    /** Stores the bytes inline if {@code mayBeInline} and they are few enough and have room. */
    StoredUpload store(Destination destination, Upload upload, boolean mayBeInline) throws IOException {
        admission.beginTransfer(upload.length());
        requireRoom(destination.room(), upload.length());
        limit.requireRemaining().accept(ObjectWriter.chunks(Math.max(0, upload.length())));
        services.owners().requireCopies(caller.owner(), writeConcern);
        AccessCheckJob.Watch watch = services.accessChecks().watch(admission, destination.access());
        try (watch) {
            return FilePath.isPublic(destination.space()) ? storePublic(destination, upload)
                    : storePrivate(destination, upload, mayBeInline);
        }
    }

    private StoredUpload storePublic(Destination destination, Upload upload) throws IOException {
        InputStream bytes = new Room(destination.room(), Ledger::overQuota).limit(HashingStream.of(upload.bytes()));
        Room ofOwner = services.owners().room(caller.owner()).require(upload.length());
        Optional<Uploader> uploader = caller.uploaders().stream().findFirst().map(Uploader::new);
        UncommittedObject chunks = services.writer().write(ofOwner.limit(bytes), upload.condition(), upload.label(),
                new ChunkTerms(services.directory().newPin(caller), writeConcern, this::admitChunk, uploader));
        return StoredUpload.of(chunks, Optional.empty(), upload);
    }

    private StoredUpload storePrivate(Destination destination, Upload upload, boolean mayBeInline) throws IOException {
        HashingStream body = HashingStream.of(upload.bytes());
        InputStream bytes = new Room(destination.room(), Ledger::overQuota).limit(body);
        ObjectHasher hasher = ObjectHasher.ofPrivate(body.hasher());
        if (mayBeInline) {
            byte[] first = bytes.readNBytes(InlineBytes.MAX_BYTES + 1);
            if (first.length <= InlineBytes.MAX_BYTES && services.inline().tryAdd(first.length)) {
                return keepInline(upload, first, hasher);
            }
            bytes = prepend(first, InlineBytes.MAX_BYTES + 1, bytes);
        }
        SpaceSettings settings = settings(destination, upload.length());
        ContentEncoding encoding = new ContentEncoding(ContentKey.random(), settings.isCompressed());
        Optional<Store> objectStore = services.direct().storeFor(destination.space(), upload.length());
        if (objectStore.isPresent() && upload.length() < 0) {
            byte[] first = bytes.readNBytes(DirectUploads.MIN_BYTES);
            objectStore = objectStore.filter(_ -> first.length == DirectUploads.MIN_BYTES);
            bytes = prepend(first, DirectUploads.MIN_BYTES, bytes);
        }
        if (objectStore.isPresent()) {
            return storeDirectly(objectStore.get(), bytes, hasher, encoding, upload);
        }
        UncommittedObject chunks = services.writer().writeEncrypted(bytes, hasher, encoding, upload.condition(),
                upload.label(), privateTerms(settings));
        return StoredUpload.of(chunks, Optional.of(new PrivateContent(encoding, hasher.md5())), upload);
    }

    private StoredUpload storeDirectly(Store store, InputStream bytes, ObjectHasher hasher, ContentEncoding encoding,
            Upload upload) throws IOException {
        try (DirectUpload direct = services.direct().begin(store)) {
            StoredObject object = services.writer().passEncrypted(bytes, hasher, encoding, upload.condition(),
                    upload.label(), leaf -> {
                        admitChunk();
                        direct.add(leaf);
                    });
            PrivateContent content = new PrivateContent(encoding, hasher.md5(), Optional.empty(),
                    Optional.of(services.direct().finish(direct, object)), true);
            return new StoredUpload(new VersionDraft(services.directory().newPin(), object, Optional.of(content),
                    upload.metadata(), upload.stat()), Optional.empty());
        }
    }

    /**
     * Outside the caller's own spaces, checks its rights first, if no early check has. So it learns nothing, and
     * stores no chunk there.
     */
    private SpaceSettings settings(Destination destination, long length) {
        if (!needsEarlyCheck(destination.space(), length)) {
            Optional<SpaceSettings> own =
                    services.directory().settingsOfOwn(destination.space(), caller.account().orElseThrow());
            if (own.isPresent()) {
                return own.get();
            }
            destination.access().run();
        }
        return services.directory().settings(destination.space());
    }

    /** Asks for the copies that the client asked for; otherwise those of the space; otherwise those of the node. */
    ChunkTerms privateTerms(SpaceSettings settings) {
        return new ChunkTerms(services.directory().newPin(caller),
                settings.copies().map(writeConcern::withDefault).orElse(writeConcern), this::admitChunk,
                Optional.empty());
    }

    private void admitChunk() {
        admission.requireNotCancelled();  // a copy reads nothing from its client, and would not notice
        limit.admit().run();
    }

    /**
     * Undoes a read of up to {@code wanted} bytes. Unlike a SequenceInputStream, the result does not close
     * {@code rest}, which may be one part of a form.
     */
    private static InputStream prepend(byte[] first, int wanted, InputStream rest) throws IOException {
        if (first.length < wanted) {
            return new ByteArrayInputStream(first);
        }
        PushbackInputStream all = new PushbackInputStream(rest, first.length);
        all.unread(first);
        return all;
    }

    /** Whether a file of this length, or -1, may be inline. A client that asks for copies gets chunks. */
    private boolean mayBeInline(Destination destination, long length) {
        return !FilePath.isPublic(destination.space()) && length <= InlineBytes.MAX_BYTES
                && !writeConcern.isRequested();
    }

    /** The bytes are not compressed: that would save little, and could make them longer. */
    private StoredUpload keepInline(Upload upload, byte[] plain, ObjectHasher hasher) {
        limit.admit().run();
        ContentKey key = ContentKey.random();
        InlineBytes encrypted = new InlineBytes(key.encrypt(plain));
        StoredObject object = services.writer().describe(hasher, encrypted, upload.condition(), upload.label());
        PrivateContent content = new PrivateContent(new ContentEncoding(key, false),
                hasher.md5(), Optional.of(encrypted));
        return new StoredUpload(new VersionDraft(services.directory().newPin(), object, Optional.of(content),
                upload.metadata(), upload.stat()), Optional.empty());
    }

    /** Pins the chunks of an existing object; stores its bytes again only if the space needs another form. */
    public StoredUpload storeObject(Destination destination, ChunkId root, Optional<ContentKey> key, Upload upload)
            throws IOException {
        OpenObject stored = key.isPresent() ? services.reader().openTree(root) : services.reader().open(root);
        long size = stored.object().size();
        admission.beginTransfer(size);
        requireRoom(destination.room(), size);
        services.owners().requireCopies(caller.owner(), writeConcern);
        Optional<PrivateUpload> hashes = key.map(secret -> services.staged().privateUpload(root, secret));
        OpenObject plain = hashes.map(found -> stored.decrypted(key.get(), found.digests())).orElse(stored);
        if (key.isEmpty()) {
            services.writer().requireStored(stored.object());
        }
        services.writer().require(plain.object().digests(), upload.condition());
        SpaceSettings settings = services.directory().settings(destination.space());
        boolean isDefault = settings.copies().isEmpty() && !settings.isCompressed() && !mayBeInline(destination, size);
        if (isDefault && FilePath.isPublic(destination.space()) == key.isEmpty()) {
            LongStream.range(0, size / PINNED_PER_CHUNK).forEach(_ -> limit.admit().run());
            Optional<PrivateContent> content =
                    hashes.map(all -> new PrivateContent(new ContentEncoding(key.get(), false), all.md5()));
            return StoredUpload.of(services.pinner().pin(plain, upload.label(), services.directory().newPin(caller)),
                    content, upload);
        }
        try (RangeReader all = plain.openRange(0, size)) {
            return store(destination, new Upload(all.stream(), size, upload.label(), upload.metadata(),
                    UploadPreconditions.NONE, upload.stat()));
        }
    }
}
