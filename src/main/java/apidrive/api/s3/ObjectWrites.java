package apidrive.api.s3;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import apidrive.api.s3.request.S3Request;
import apidrive.directory.Precondition;
import apidrive.directory.s3.KeyAttributes;
import apidrive.directory.s3.KeyVersion;
import apidrive.directory.s3.Keys;
import apidrive.directory.s3.ObjectKey;
import apidrive.drive.upload.Destination;
import apidrive.drive.upload.Upload;
import software.amazon.awssdk.services.s3.model.CopyObjectRequest;
import software.amazon.awssdk.services.s3.model.CopyObjectResponse;
import software.amazon.awssdk.services.s3.model.MetadataDirective;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;

/** Answers PutObject and CopyObject. */
record ObjectWrites(S3Storage storage, S3Call call) {

    PutObjectResponse put(PutObjectRequest put, InputStream bytes) {
        S3Request request = call.request();
        Map<String, String> tags = Tagging.ofHeader(request);
        Upload upload = new Upload(bytes, request.body().length().orElse(-1),
                ObjectHeaders.label(put.contentType(), request), ObjectHeaders.metadata(put.metadata()));
        KeyVersion written = store(call.key(put.bucket(), put.key()), upload, () -> new KeyAttributes(tags,
                request.body().checksum().map(sum -> Map.of(sum.algorithm().name(), sum.value())).orElse(Map.of())));
        return PutObjectResponse.builder().eTag(ObjectHeaders.entityTag(written.file()))
                .versionId(ObjectHeaders.newVersionId(written)).build();
    }

    CopyObjectResponse copy(CopyObjectRequest request) {
        Keys.Copy copy = parse(request);
        ObjectKey to = call.key(request.destinationBucket(), request.destinationKey());
        Keys.Copied copied = copyFolder(copy, to)
                .orElseGet(() -> storage.keys().copy(copy, to, call.caller(), S3Conditions.ofWrite(call.request())));
        return CopyObjectResponse.builder().copySourceVersionId(ObjectHeaders.versionId(copied.source()))
                .versionId(ObjectHeaders.newVersionId(copied.copy()))
                .copyObjectResult(result -> result.eTag(ObjectHeaders.entityTag(copied.copy().file()))
                        .lastModified(copied.copy().storedAt())).build();
    }

    private Keys.Copy parse(CopyObjectRequest copy) {
        S3Request request = call.request();
        ObjectKey source = call.key(copy.sourceBucket(), copy.sourceKey());
        S3Conditions conditions = new S3Conditions(copy.copySourceIfMatch(), copy.copySourceIfNoneMatch(),
                copy.copySourceIfModifiedSince(), copy.copySourceIfUnmodifiedSince());
        boolean replaces = copy.metadataDirective() == MetadataDirective.REPLACE;
        boolean replacesTags = request.header("x-amz-tagging-directive").orElse("").equalsIgnoreCase("REPLACE");
        return new Keys.Copy(source, Optional.ofNullable(copy.sourceVersionId()),
                found -> conditions.requireSource(ObjectReads.require(source, copy.sourceVersionId(), found)),
                replaces ? Optional.of(ObjectHeaders.label(copy.contentType(), request)) : Optional.empty(),
                replaces ? Optional.of(ObjectHeaders.metadata(copy.metadata())) : Optional.empty(),
                replacesTags ? Optional.of(Tagging.ofHeader(request)) : Optional.empty());
    }

    /** Writes an empty object if the source is a folder, which has no content to share. */
    private Optional<Keys.Copied> copyFolder(Keys.Copy copy, ObjectKey to) {
        if (!copy.source().key().endsWith("/")) {
            return Optional.empty();
        }
        Optional<KeyVersion> source = storage.keys().find(copy.source(), copy.versionId(), call.caller());
        copy.check().accept(source);
        return source.filter(version -> version.file().isEmpty()).map(folder -> {
            Upload empty = new Upload(InputStream.nullInputStream(), 0,
                    copy.label().orElse(ObjectHeaders.label(folder)), copy.metadata().orElse(Map.of()));
            return new Keys.Copied(folder,
                    store(to, empty, () -> new KeyAttributes(copy.tags().orElse(Map.of()), Map.of())));
        });
    }

    /** Gets the attributes after the bytes, because the checksum may be in a trailer. */
    private KeyVersion store(ObjectKey key, Upload upload, Supplier<KeyAttributes> attributes) {
        Precondition condition = S3Conditions.ofWrite(call.request());
        try {
            return call.drive().write(new Destination<>(key.space(),
                    () -> storage.keys().requirePut(key, call.caller(), condition),
                    draft -> storage.keys().put(key, call.caller(), draft, attributes.get(), condition)), upload);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
