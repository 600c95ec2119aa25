package apidrive.api.s3;

import static apidrive.common.problem.Problem.BUSY;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import apidrive.api.s3.convert.ListedPart;
import apidrive.api.s3.convert.MultipartChecksum;
import apidrive.api.s3.convert.ObjectHeaders;
import apidrive.api.s3.convert.S3Conditions;
import apidrive.api.s3.format.S3Error;
import apidrive.common.gate.RequestClass;
import apidrive.common.problem.ProblemException;
import apidrive.common.xml.XmlElement;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.protocols.multipart.Multipart;
import apidrive.directory.protocols.multipart.Multiparts;
import apidrive.http.Answer;

/** Completes a multipart upload. A repeated request gets the first result, and writes nothing. */
record MultipartCompletion(S3Storage storage, S3Call call) {
    private static final long MIN_PART_BYTES = 5 << 20;  // S3's limit for each part but the last
    private static final Duration RETRY = Duration.ofSeconds(1);

    Answer complete() throws IOException {
        MultipartUploads uploads = new MultipartUploads(storage, call);
        Multipart.Result result = complete(uploads, ListedPart.parse(call.document()));
        XmlElement root = uploads.root("CompleteMultipartUploadResult").add("Location", call.url())
                .add("ETag", '"' + result.entityTag() + '"');
        return ObjectHeaders.withNewVersion(call.answer(MultipartChecksum.addWithType(root, result.checksum())),
                result.versionId());
    }

    private Multipart.Result complete(MultipartUploads uploads, List<ListedPart> listed) throws IOException {
        Multiparts.WithParts stored = uploads.withParts(0, Multipart.FEW_PARTS + 1);
        if (stored.parts().size() > Multipart.FEW_PARTS) {
            call.drive().admission().moveTo(RequestClass.HEAVY);
            stored = uploads.withParts(0, Multipart.MAX_PARTS);
        }
        Multipart.Result result;
        try {
            result = stored.upload().result().isPresent() ? stored.upload().result().get()
                    : write(choose(stored, listed));
        } catch (ProblemException e) {
            // A concurrent request may have completed the upload, and so made the condition false.
            result = uploads.withParts(0, 0).upload().result().orElseThrow(() -> e);
        }
        if (!ListedPart.haveEntityTag(listed, result.entityTag())) {
            throw Multipart.notFound();
        }
        return result;
    }

    private Multipart.Result write(Multiparts.WithParts chosen) throws IOException {
        Precondition condition = S3Conditions.ofWrite(call.request());
        storage.keys().requirePut(chosen.upload().key(), call.caller(), chosen.upload().settings().lock(), condition);
        requireSize(chosen.size());
        Map<String, String> sums = MultipartChecksum.of(chosen.upload().settings(), call.request())
                .map(sum -> sum.combine(chosen.parts())).orElse(Map.of());
        return call.drive().parts().join(chosen, chosen.upload().settings().label(), Optional.empty())
                .commit(list -> storage.multiparts().complete(chosen, call.caller(), list, sums, condition))
                .orElseThrow(() -> BUSY.because("a part was replaced during the completion; try again", RETRY));
    }

    private void requireSize(long size) {
        if (call.request().header("x-amz-mp-object-size").filter(sent -> !sent.equals(Long.toString(size)))
                .isPresent()) {
            throw S3Error.INVALID_REQUEST.because("The parts have " + size + " bytes.");
        }
    }

    private static Multiparts.WithParts choose(Multiparts.WithParts stored, List<ListedPart> listed) {
        Map<Integer, Multipart.Part> byNumber =
                stored.parts().stream().collect(Collectors.toMap(Multipart.Part::number, part -> part));
        List<Multipart.Part> chosen = listed.stream()
                .map(part -> Optional.ofNullable(byNumber.get(part.number())).filter(part::matches)
                        .orElseThrow(() -> S3Error.INVALID_PART.because(
                                "Part " + part.number() + " is missing, or has another ETag or checksum."))).toList();
        if (chosen.stream().limit(chosen.size() - 1).anyMatch(part -> part.size() < MIN_PART_BYTES)) {
            throw S3Error.ENTITY_TOO_SMALL.because("Each part except the last has at least 5 MiB.");
        }
        return new Multiparts.WithParts(stored.upload(), chosen);
    }
}
