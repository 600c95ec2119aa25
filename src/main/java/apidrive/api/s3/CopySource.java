package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.api.s3.convert.ObjectHeaders;
import apidrive.api.s3.convert.S3Conditions;
import apidrive.api.s3.request.Operation;
import apidrive.common.wire.HeaderText;
import apidrive.directory.features.access.Denial;
import apidrive.directory.protocols.s3.KeyVersion;
import apidrive.directory.protocols.s3.ObjectKey;
import apidrive.drive.Drive;
import apidrive.http.Answer;
import apidrive.http.FileUrl;

/** The source of CopyObject or UploadPartCopy, with the sender's drive in its bucket, and the denials there. */
record CopySource(ObjectKey key, Optional<String> versionId, S3Conditions conditions, Drive drive,
        List<Denial> denials) {
    private static final Pattern PATH = Pattern.compile("(?s)/?([^/]+)/(.+)");

    /** Reads the headers of the request. Throws MALFORMED and FORBIDDEN. */
    static CopySource of(S3Call call) {
        String header = call.request().header(Operation.COPY_SOURCE).orElseThrow();
        String[] pathAndVersion = HeaderText.decode(header).split("\\?versionId=", 2);
        Matcher path = PATH.matcher(FileUrl.decoded(pathAndVersion[0].replace('+', ' ')));
        if (!path.matches()) {
            throw MALFORMED.because(Operation.COPY_SOURCE + " must have the form bucket/key");
        }
        Optional<String> versionId = Stream.of(pathAndVersion).skip(1).findFirst();
        BucketResolver.Target target = call.resolver().source(path.group(1), path.group(2), versionId.isPresent());
        return new CopySource(new ObjectKey(target.space(), path.group(1), path.group(2)), versionId,
                S3Conditions.of(call.request(), Operation.COPY_SOURCE + "-"), target.drive(), target.denials());
    }

    /** Adds the id of the version that was copied, unless its bucket never had versioning. */
    static Answer withVersion(Answer answer, KeyVersion source) {
        return ObjectHeaders.versionId(source).map(id -> answer.with(Operation.COPY_SOURCE + "-version-id", id))
                .orElse(answer);
    }

    /** Returns the version that was found, if it can be copied and meets the conditions. */
    KeyVersion require(Optional<KeyVersion> found) {
        KeyVersion version = ObjectReads.require(versionId, found);
        conditions.require(version);
        return version;
    }
}
