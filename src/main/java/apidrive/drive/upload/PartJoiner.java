package apidrive.drive.upload;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Digest;
import apidrive.common.wire.HashingStream;
import apidrive.directory.files.version.PrivateContent;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.protocols.multipart.Multipart;
import apidrive.directory.protocols.multipart.Multiparts;
import apidrive.drive.Services;
import apidrive.object.ContentEncoding;
import apidrive.object.ContentKey;
import apidrive.object.ObjectHasher;
import apidrive.object.PartList;
import apidrive.object.read.MovedObjects;
import apidrive.object.read.RangeReader;
import apidrive.object.write.ChunkTerms;
import apidrive.object.write.UncommittedObject;
import apidrive.object.write.UploadPreconditions;

/** Makes one content from stored parts, without reading or storing their bytes again. */
public final class PartJoiner {
    private final ContentWriter contents;
    private final Services services;

    public PartJoiner(ContentWriter contents) {
        this.contents = contents;
        this.services = contents.services();
    }

    /** Stores a part, with the checks and errors of any upload. A part is never inline, however small it is. */
    public StoredUpload store(Destination part, Upload upload) throws IOException {
        return contents.store(part, upload, false);
    }

    /** Starts reading the bytes of the parts. Checks no rights. The caller must close the result. */
    public RangeReader read(Multiparts.WithParts chosen) {
        Map<Digest, UUID> pins = new HashMap<>();
        chosen.parts().forEach(part -> pins.put(part.object().root(), part.pin()));
        MovedObjects inStore = services.pieces().of(chosen.upload().space(), pins::get);
        return services.reader().openRange(objects(chosen), inStore, 0, chosen.size());
    }

    /**
     * Stores the list of the parts, whose commit adds the file. Throws TOO_LARGE.
     *
     * @param sha1 that of all bytes, if the caller has {@linkplain #read read} them
     */
    public StoredUpload join(Multiparts.WithParts chosen, Label label, Optional<byte[]> sha1) throws IOException {
        Multipart upload = chosen.upload();
        services.writer().requireAllowed(chosen.size(), UploadPreconditions.NONE);
        services.owners().requireCopies(contents.caller().owner(), contents.writeConcern());
        ContentEncoding encoding = new ContentEncoding(ContentKey.random(), ContentEncoding.Layout.PART_LIST);
        ChunkTerms terms = contents.privateTerms(services.directory().settings(upload.key().space()));
        HashingStream list = HashingStream.of(new ByteArrayInputStream(PartList.encode(objects(chosen))));
        String tag = Multipart.entityTag(chosen.parts().stream().map(Multipart.Part::md5).toList());
        UncommittedObject chunks = services.writer().writeEncrypted(list, ObjectHasher.ofPrivate(list.hasher()),
                encoding, UploadPreconditions.NONE, Label.NONE, terms);
        StoredObject file =
                new StoredObject(chunks.object().root(), chosen.size(), digests(chosen.parts()).withSha1(sha1), label);
        return new StoredUpload(new VersionDraft(chunks.pin().id(), file,
                Optional.of(new PrivateContent(encoding, tag)), upload.settings().metadata()), Optional.of(chunks));
    }

    /** Returns the composite hash that a file with these parts has. */
    public static ObjectDigests digests(List<Multipart.Part> parts) {
        MessageDigest composite = Digest.begin("SHA-256");
        parts.forEach(part -> composite.update(part.sha256().bytes()));
        return ObjectDigests.ofParts(composite.digest(), parts.size());
    }

    private static List<PartList.Part> objects(Multiparts.WithParts chosen) {
        return chosen.parts().stream().map(Multipart.Part::object).toList();
    }
}
