package apidrive.drive.upload;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

import apidrive.cluster.replication.write.WriteConcern;
import apidrive.common.batch.Bulkhead;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Digest;
import apidrive.directory.PrivateContent;
import apidrive.directory.VersionDraft;
import apidrive.directory.s3.Multipart;
import apidrive.directory.s3.Multiparts;
import apidrive.drive.Services;
import apidrive.object.ContentEncoding;
import apidrive.object.ContentKey;
import apidrive.object.ObjectHasher;
import apidrive.object.PartList;
import apidrive.object.read.MovedObjects;
import apidrive.object.read.RangeReader;
import apidrive.object.write.ObjectCommitter;
import apidrive.object.write.UploadPreconditions;

/** Makes one content from stored parts, without storing their bytes again. */
public final class PartJoiner {
    /** Parts in order, with the size and hashes of all their bytes. */
    public record Joined(Multiparts.WithParts chosen, long size, ObjectDigests digests, String md5) {
    }

    private final ContentWriter contents;
    private final Services services;

    public PartJoiner(ContentWriter contents) {
        this.contents = contents;
        this.services = contents.services();
    }

    /**
     * Reads the parts once, because the hashes of a file do not follow from those of its parts. {@code observer}
     * receives the bytes. Throws TOO_LARGE, BUSY, and errors from chunk reads.
     */
    public Joined hash(Multiparts.WithParts chosen, Consumer<byte[]> observer) {
        long size = chosen.parts().stream().mapToLong(Multipart.Part::size).sum();
        services.writer().requireAllowed(size, UploadPreconditions.NONE);
        ObjectHasher hasher = new ObjectHasher();
        MessageDigest md5 = Digest.begin("MD5");
        Bulkhead.Permit permit = services.downloadLimit().acquire();
        try (permit;
             RangeReader all = services.reader().openRange(objects(chosen), MovedObjects.NONE, 0, size)) {
            for (byte[] block = all.next(); block != null; block = all.next()) {
                hasher.update(block);
                md5.update(block);
                observer.accept(block);
            }
        }
        return new Joined(chosen, size, hasher.digests(), HexFormat.of().formatHex(md5.digest()));
    }

    /** Stores the list of the parts; {@code commit} then runs the transaction that makes it a file. */
    public <T> T storeAndCommit(Joined joined, Function<VersionDraft, T> commit) throws IOException {
        Multipart upload = joined.chosen().upload();
        contents.admitPin(upload.key().space());
        Multipart.Settings settings = upload.settings();
        ContentEncoding encoding = new ContentEncoding(ContentKey.random(), ContentEncoding.Layout.PART_LIST);
        String tag = Multipart.entityTag(joined.chosen().parts().stream().map(Multipart.Part::md5).toList());
        PrivateContent content = new PrivateContent(encoding, joined.md5(), Optional.of(tag));
        ObjectCommitter<T> committer = new DirectoryCommitter<>(services.directory(), contents.caller(),
                Optional.empty(), (stored, pin) -> {
            StoredObject file = new StoredObject(stored.root(), joined.size(), joined.digests(), settings.label());
            return commit.apply(new VersionDraft(pin, file, Optional.of(content), settings.metadata()));
        });
        WriteConcern writeConcern = contents.writeConcern(services.directory().settings(upload.key().space()));
        InputStream list = new ByteArrayInputStream(PartList.encode(objects(joined.chosen())));
        return services.writer().writeEncrypted(list, encoding, UploadPreconditions.NONE, Label.NONE, writeConcern,
                contents.limit().admit(), committer);
    }

    private static List<PartList.Part> objects(Multiparts.WithParts chosen) {
        return chosen.parts().stream().map(Multipart.Part::object).toList();
    }
}
