package apidrive.drive.upload;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.Optional;
import java.util.function.Supplier;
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
import apidrive.directory.files.quota.Ledger;
import apidrive.directory.files.space.SpaceSettings;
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
import apidrive.object.write.ObjectCommitter;
import apidrive.object.write.ObjectWriter;
import apidrive.object.write.UploadPreconditions;

/** Stores the bytes of one request in the form that their space needs, and then lets the directory commit them. */
public record ContentWriter(Services services, Caller caller, WriteConcern writeConcern, UploadLimit limit,
        Admission admission) {
    /** Pinning this many bytes counts as one chunk: it adds rows, which outlive the file by the restore window. */
    private static final long PINNED_PER_CHUNK = 1 << 20;

    /** Checks the largest size and the quota. Not the rate limit: a resumable upload has paid for its chunks. */
    public void requireRoom(long room, long length) {
        services.writer().requireAllowed(length, UploadPreconditions.NONE);
        new Room(room, Ledger::overQuota).require(length);
    }

    public <T> T write(Destination<T> destination, Upload upload) throws IOException {
        return write(destination, upload, mayBeInline(destination, upload.length()));
    }

    /** Stores the bytes inline if {@code mayBeInline} and they are few enough and have room; otherwise as chunks. */
    <T> T write(Destination<T> destination, Upload upload, boolean mayBeInline) throws IOException {
        admission.beginTransfer(upload.length());
        try (AccessCheckJob.Watch watch = services.accessChecks().watch(admission, destination.access())) {
            // A caller that may only add files would fail the check once its own file exists.
            return receive(destination.beforeCommit(watch::close), upload, mayBeInline);
        }
    }

    private <T> T receive(Destination<T> destination, Upload upload, boolean mayBeInline) throws IOException {
        boolean isChecked = isCheckedEarly(destination.space(), upload.length());
        long room = isChecked ? destination.room().getAsLong() : Long.MAX_VALUE;
        requireRoom(room, upload.length());
        limit.requireRemaining().accept(ObjectWriter.chunks(Math.max(0, upload.length())));
        services.owners().requireCopies(caller.owner(), writeConcern);
        HashingStream body = HashingStream.of(upload.bytes());
        InputStream bytes = new Room(room, Ledger::overQuota).limit(body);
        if (FilePath.isPublic(destination.space())) {
            Room ofOwner = services.owners().room(caller.owner()).require(upload.length());
            return services.writer().write(ofOwner.limit(bytes), upload.condition(), upload.label(), writeConcern,
                    this::admitChunk, committer(destination, upload, Optional::empty));
        }
        ObjectHasher hasher = ObjectHasher.ofPrivate(body.hasher());
        if (mayBeInline) {
            byte[] first = bytes.readNBytes(InlineBytes.MAX_BYTES + 1);
            boolean isWhole = first.length <= InlineBytes.MAX_BYTES;
            if (isWhole && services.inline().tryAdd(first.length)) {
                return writeInline(destination, upload, first, hasher);
            }
            bytes = isWhole ? new ByteArrayInputStream(first) : prepend(first, bytes);
        }
        SpaceSettings settings =
                isChecked ? services.directory().settings(destination.space()) : checkedSettings(destination);
        ContentEncoding encoding = new ContentEncoding(ContentKey.random(), settings.isCompressed());
        return services.writer().writeEncrypted(bytes, hasher, encoding, upload.condition(), upload.label(),
                writeConcern(settings), this::admitChunk,
                committer(destination, upload, () -> Optional.of(new PrivateContent(encoding, hasher.md5()))));
    }

    /**
     * For one chunk, asking the directory twice would cost more than it can save. But a link, or a credential with
     * fewer rights, must not store even one chunk without the right to do so.
     */
    private boolean isCheckedEarly(String space, long length) {
        CredentialLimit rights = caller.limit();
        boolean isLimited = rights.isLimited()
                && !(rights.isWholeSpace() && rights.path().orElseThrow().space().equals(space));
        boolean isStranger = !FilePath.isPublic(space) && (caller.account().isEmpty() || caller.isGuest());
        return length < 0 || length > Chunk.MAX_BYTES || isLimited || caller.isLink() || isStranger;
    }

    /** Outside the caller's own spaces, checks its rights first. So it learns nothing, and stores no chunk there. */
    private SpaceSettings checkedSettings(Destination<?> destination) {
        return services.directory().settingsOfOwn(destination.space(), caller.account().orElseThrow())
                .orElseGet(() -> {
                    destination.room().getAsLong();
                    return services.directory().settings(destination.space());
                });
    }

    private void admitChunk() {
        admission.requireNotCancelled();  // a copy reads nothing from its client, and would not notice
        limit.admit().run();
    }

    /** Unlike a SequenceInputStream, the result does not close {@code rest}, which may be one part of a form. */
    private static InputStream prepend(byte[] first, InputStream rest) throws IOException {
        PushbackInputStream all = new PushbackInputStream(rest, first.length);
        all.unread(first);
        return all;
    }

    /** Whether a file of this length, or -1, may be inline. A client that asks for copies gets chunks. */
    private boolean mayBeInline(Destination<?> destination, long length) {
        return !FilePath.isPublic(destination.space()) && length <= InlineBytes.MAX_BYTES
                && !writeConcern.isRequested();
    }

    /** The bytes are not compressed: that would save little, and could make them longer. */
    private <T> T writeInline(Destination<T> destination, Upload upload, byte[] plain, ObjectHasher hasher) {
        limit.admit().run();
        ContentKey key = ContentKey.random();
        InlineBytes encrypted = new InlineBytes(key.encrypt(plain));
        StoredObject object = services.writer().describe(hasher, encrypted, upload.condition(), upload.label());
        PrivateContent content = new PrivateContent(new ContentEncoding(key, false),
                hasher.md5(), Optional.of(encrypted));
        return destination.commit().apply(new VersionDraft(services.directory().newPin(), object,
                Optional.of(content), upload.metadata(), upload.stat()));
    }

    /** Pins the chunks of an existing object; stores its bytes again only if the space needs another form. */
    public <T> T writeFromObject(Destination<T> destination, ChunkId root, Optional<ContentKey> key, Upload upload)
            throws IOException {
        OpenObject stored = key.isPresent() ? services.reader().openTree(root) : services.reader().open(root);
        long size = stored.object().size();
        admission.beginTransfer(size);
        requireRoom(destination.room().getAsLong(), size);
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
            LongStream.range(0, size / PINNED_PER_CHUNK).forEach(i -> limit.admit().run());
            Optional<PrivateContent> content =
                    hashes.map(all -> new PrivateContent(new ContentEncoding(key.get(), false), all.md5()));
            return services.pinner()
                    .pinAndCommit(plain, upload.label(), committer(destination, upload, () -> content));
        }
        try (RangeReader all = plain.openRange(0, size)) {
            return write(destination, new Upload(all.stream(), size, upload.label(), upload.metadata(),
                    UploadPreconditions.NONE, upload.stat()));
        }
    }

    /** The copies that the client asked for; otherwise those of the space; otherwise those of the node. */
    WriteConcern writeConcern(SpaceSettings settings) {
        return settings.copies().map(writeConcern::withDefault).orElse(writeConcern);
    }

    private <T> ObjectCommitter<T> committer(Destination<T> destination, Upload upload,
            Supplier<Optional<PrivateContent>> encrypted) {
        Optional<Uploader> uploader = caller.uploaders().stream().findFirst().map(Uploader::new)
                .filter(any -> FilePath.isPublic(destination.space()));
        return new DirectoryCommitter<>(services.directory(), caller, uploader, (object, pin) -> destination.commit()
                .apply(new VersionDraft(pin, object, encrypted.get(), upload.metadata(), upload.stat())));
    }
}
