package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;
import static jakarta.servlet.http.HttpServletResponse.SC_OK;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;

import apidrive.api.s3.convert.LockHeaders;
import apidrive.api.s3.convert.MultipartChecksum;
import apidrive.api.s3.convert.ObjectHeaders;
import apidrive.api.s3.convert.S3Conditions;
import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.format.S3Xml;
import apidrive.api.s3.request.Features;
import apidrive.api.s3.request.IamActions;
import apidrive.api.s3.request.Operation;
import apidrive.api.s3.request.S3Request;
import apidrive.common.text.UpperCase;
import apidrive.common.tree.Label;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.access.CannedAcl;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.ObjectLock;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.protocols.s3.KeyAttributes;
import apidrive.directory.protocols.s3.KeyVersion;
import apidrive.directory.protocols.s3.Keys;
import apidrive.directory.protocols.s3.ObjectKey;
import apidrive.drive.Drive;
import apidrive.drive.upload.Destination;
import apidrive.drive.upload.StoredUpload;
import apidrive.drive.upload.Upload;
import apidrive.http.Answer;
import apidrive.http.RequestScope;
import apidrive.object.BlockStream;
import apidrive.object.read.RangeReader;

/** Answers PutObject and CopyObject. */
record ObjectWrites(S3Storage storage, S3Call call) {
    /** Checks, stores the bytes, and commits. */
    Answer put() throws IOException {
        S3Request request = call.request();
        Map<String, String> tags = Tagging.ofHeader(request);
        Upload upload = new Upload(request.body(), request.body().length().orElse(-1), ObjectHeaders.label(request),
                ObjectHeaders.metadata(request));
        CannedAcl acl = Acls.ofHeader(request);
        Precondition condition = S3Conditions.ofWrite(request);
        ObjectLock lock = LockHeaders.read(request);

        Destination destination = check(upload, lock, condition);
        StoredUpload stored = call.drive().store(destination, upload);
        KeyVersion written = stored.commit(draft -> storage.keys().put(call.key(), call.caller(), draft.withLock(lock),
                new KeyAttributes(tags, request.body().checksum(), acl), condition));

        Answer answer = Answer.of(SC_OK).with("ETag", ObjectHeaders.entityTag(written.file()));
        new ExpiryHeaders(storage, call).add(answer, written);
        return ObjectHeaders.withChecksum(ObjectHeaders.withNewVersion(answer, written.id()),
                written.attributes().checksum());
    }

    /** Refuses an upload before its bytes are read, unless it is so small that the commit alone should decide. */
    private Destination check(Upload upload, ObjectLock lock, Precondition condition) {
        ObjectKey key = call.key();
        Caller caller = call.caller();
        long room = call.drive().needsEarlyCheck(key.space(), upload.length())
                ? storage.keys().requirePut(key, caller, lock, condition) : Long.MAX_VALUE;
        return new Destination(key.space(), room,
                () -> storage.keys().requirePut(key, caller, lock, Precondition.NONE));
    }

    Answer copy() throws IOException {
        CopySource source = CopySource.of(call);
        Keys.Copy copy = parseCopy(source);
        Optional<Keys.Copied> stored = copyBytes(copy, source.drive());
        Keys.Copied copied = stored.orElseGet(() ->
                storage.keys().copy(copy, call.key(), call.caller(), S3Conditions.ofWrite(call.request())));
        Answer answer = call.answer(MultipartChecksum.addWithType(S3Xml.root("CopyObjectResult")
                .add("LastModified", ObjectHeaders.lastModified(copied.copy()))
                .add("ETag", ObjectHeaders.entityTag(copied.copy().file())), copied.copy().attributes().checksum()));
        new ExpiryHeaders(storage, call).add(answer, copied.copy());
        return CopySource.withVersion(ObjectHeaders.withNewVersion(answer, copied.copy().id()), copied.source());
    }

    private Keys.Copy parseCopy(CopySource source) {
        S3Request request = call.request();
        boolean replaces = isReplaced("x-amz-metadata-directive");
        boolean replacesTags = isReplaced("x-amz-tagging-directive");
        Map<String, String> sentTags = replacesTags ? Tagging.ofHeader(request) : Map.of();
        ObjectLock lock = LockHeaders.read(request);
        if (source.key().equals(call.key()) && source.versionId().isEmpty() && !replaces && !replacesTags
                && request.header(Features.ENCRYPTION).isEmpty() && request.header(Label.STORAGE_CLASS).isEmpty()
                && lock.equals(ObjectLock.NONE)) {
            throw S3Error.INVALID_REQUEST.because("A copy of an object onto itself must change its metadata.");
        }
        return new Keys.Copy(source.key(), source.versionId(), source::require,
                label -> replaces ? ObjectHeaders.label(request) : ObjectHeaders.withStorageClass(request, label),
                replaces ? Optional.of(ObjectHeaders.metadata(request)) : Optional.empty(),
                tags -> replacesTags ? sentTags : requireCopyable(tags, source), Acls.ofHeader(request), lock);
    }

    /** Returns the tags of the source. As at Amazon, copying any also counts as reading and as setting them. */
    private Map<String, String> requireCopyable(Map<String, String> tags, CopySource source) {
        if (!tags.isEmpty()) {
            call.resolver().requireNotDenied(source.denials(), IamActions.of(Operation.GET_OBJECT_TAGGING,
                    source.versionId().isPresent()), source.key().bucket(), source.key().key());
            call.resolver().requireNotDenied(call.denials(), IamActions.of(Operation.PUT_OBJECT_TAGGING, false),
                    call.bucket(), call.request().key());
        }
        return tags;
    }

    private boolean isReplaced(String header) {
        String directive = UpperCase.of(call.request().header(header).orElse("COPY"));
        if (!directive.matches("COPY|REPLACE")) {
            throw MALFORMED.because(header + " must be COPY or REPLACE");
        }
        return directive.equals("REPLACE");
    }

    /**
     * Stores the bytes again if the copy cannot share them: a folder has no content, each space has its own, and a
     * guest meets the policy of each bucket as another caller. The tags then stay. Returns empty for other sources.
     */
    private Optional<Keys.Copied> copyBytes(Keys.Copy copy, Drive from) throws IOException {
        boolean canShare = copy.source().space().equals(call.space()) && from.caller().equals(call.caller());
        if (canShare && !copy.source().key().endsWith("/")) {
            return Optional.empty();
        }
        Optional<KeyVersion> found = storage.keys().find(copy.source(), copy.versionId(), from.caller());
        copy.check().accept(found);
        KeyVersion source = found.orElseThrow();
        if (canShare && source.file().isPresent()) {
            return Optional.empty();
        }
        try (InputStream bytes = open(source, copy.source(), from)) {
            Upload upload = new Upload(bytes, source.size(), copy.label().apply(ObjectHeaders.label(source)),
                    copy.metadata().or(() -> source.file().map(FileVersion::metadata)).orElse(Map.of()));
            Precondition condition = S3Conditions.ofWrite(call.request());
            KeyAttributes attributes = new KeyAttributes(copy.tags().apply(Map.of()), Map.of(), copy.acl());
            StoredUpload stored = call.drive().store(check(upload, copy.lock(), condition), upload);
            return Optional.of(new Keys.Copied(source, stored.commit(draft -> storage.keys()
                    .put(call.key(), call.caller(), draft.withLock(copy.lock()), attributes, condition))));
        }
    }

    private InputStream open(KeyVersion source, ObjectKey key, Drive from) {
        if (source.size() == 0) {
            return InputStream.nullInputStream();
        }
        RangeReader bytes = from.open(key.path(), source.file().orElseThrow()).openRange(0, source.size());
        RequestScope.onEnd(bytes::close);
        return new BlockStream(() -> {
            call.slow().keepAlive(() -> ObjectHeaders.withEncryption(Answer.of(SC_OK)));
            return bytes.next();
        });
    }
}
