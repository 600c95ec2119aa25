package apidrive.legacy.sos;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;

import apidrive.common.config.ProtocolName;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.http.Answer;
import jakarta.servlet.http.HttpServletRequest;

/** The upload route of the SOS API server: {@code POST /upload}. */
public final class UploadProtocol extends SosProtocol {
    static final String REFUSAL = "Invalid method or location.";
    private static final String PATH = "/upload";
    private static final String FAILED = "{\"error\":\"upload failed\"}";

    private final Blobs blobs;

    public UploadProtocol(Blobs blobs) {
        super(ProtocolName.SOS_UPLOAD, Set.of(PATH), REFUSAL);
        this.blobs = blobs;
    }

    @Override
    Optional<Answer> route(HttpServletRequest request, String path) {
        boolean isUpload = path.equals(PATH) && request.getMethod().equals("POST");
        return isUpload ? Optional.of(upload(request)) : Optional.empty();
    }

    @Override
    public Answer refusal(RuntimeException cause, HttpServletRequest request) {
        if (cause instanceof ProblemException failure && failure.problem() == Problem.STORAGE_NODE) {
            byte[] error = Format.JSON.write(new Document().with("error", failure.detail()));
            return SosAnswers.storeError(cause, request, new String(error, StandardCharsets.UTF_8));
        }
        return SosAnswers.storeError(cause, request, FAILED);
    }

    private Answer upload(HttpServletRequest request) {
        try {
            return BlobProtocol.stored(blobs.put(Optional.empty(), request));
        } catch (IOException | RuntimeException e) {
            return SosAnswers.storeError(e, request, FAILED);
        }
    }
}
