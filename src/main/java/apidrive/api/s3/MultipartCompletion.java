package apidrive.api.s3;

import static apidrive.common.problem.Problem.BUSY;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import apidrive.common.problem.ProblemException;
import apidrive.directory.Precondition;
import apidrive.directory.s3.Multipart;
import apidrive.directory.s3.Multiparts;
import apidrive.drive.upload.PartJoiner;
import org.gaul.s3proxy.S3ErrorCode;
import org.gaul.s3proxy.S3ProxyException;

/** Completes a multipart upload. A repeated request gets the first result, and writes nothing. */
record MultipartCompletion(S3Storage storage, S3Call call) {
    /** S3's limit for each part but the last. */
    static final long MIN_PART_BYTES = 5 << 20;

    private static final Duration RETRY = Duration.ofSeconds(1);

    /** {@code onProgress} runs for each block that is read. */
    Multipart.Result complete(List<ListedPart> listed, Runnable onProgress) throws IOException {
        MultipartUploads uploads = new MultipartUploads(storage, call);
        Multiparts.WithParts stored = uploads.withParts();
        Multipart.Result result;
        try {
            result = stored.upload().result().isPresent() ? stored.upload().result().get()
                    : write(choose(stored, listed), onProgress);
        } catch (ProblemException e) {
            // A concurrent request may have completed the upload, and so made the condition false.
            result = uploads.withParts().upload().result().orElseThrow(() -> e);
        }
        if (!ListedPart.haveEntityTag(listed, result.entityTag())) {
            throw Multipart.notFound();
        }
        return result;
    }

    private Multipart.Result write(Multiparts.WithParts chosen, Runnable onProgress) throws IOException {
        Precondition condition = S3Conditions.ofWrite(call.request());
        storage.keys().requirePut(chosen.upload().key(), call.caller(), condition);
        Optional<MultipartChecksum> checksum = MultipartChecksum.of(chosen.upload().settings(), call.request());
        PartJoiner.Joined joined = call.drive().parts().hash(chosen, block -> {
            checksum.ifPresent(sum -> sum.update(block));
            onProgress.run();
        });
        requireSize(joined.size());
        Map<String, String> sums = checksum.map(sum -> sum.finish(chosen.parts())).orElse(Map.of());
        return call.drive().parts().storeAndCommit(joined,
                list -> storage.multiparts().complete(chosen, call.caller(), list, sums, condition))
                .orElseThrow(() -> BUSY.because("a part was replaced during the completion; try again", RETRY));
    }

    private void requireSize(long size) {
        if (call.request().header("x-amz-mp-object-size").filter(sent -> !sent.equals(Long.toString(size)))
                .isPresent()) {
            throw new S3ProxyException(S3ErrorCode.INVALID_REQUEST, "The parts have " + size + " bytes.");
        }
    }

    private static Multiparts.WithParts choose(Multiparts.WithParts stored, List<ListedPart> listed) {
        Map<Integer, Multipart.Part> byNumber =
                stored.parts().stream().collect(Collectors.toMap(Multipart.Part::number, part -> part));
        List<Multipart.Part> chosen = listed.stream()
                .map(part -> Optional.ofNullable(byNumber.get(part.number())).filter(part::matches)
                        .orElseThrow(() -> new S3ProxyException(S3ErrorCode.INVALID_PART))).toList();
        if (chosen.stream().limit(chosen.size() - 1).anyMatch(part -> part.size() < MIN_PART_BYTES)) {
            throw new S3ProxyException(S3ErrorCode.ENTITY_TOO_SMALL);
        }
        return new Multiparts.WithParts(stored.upload(), chosen);
    }
}
