package apidrive.api.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

import apidrive.api.s3.request.SignatureMismatch;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.http.Answer;
import apidrive.http.ProblemAnswers;
import com.google.common.base.Throwables;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.gaul.s3proxy.blobstore.S3Exceptions;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/** Turns every failure into S3's error document. */
final class ErrorAnswers {
    static final String REQUEST_ID = "x-amz-request-id";
    static final String XML = "application/xml";

    private ErrorAnswers() {
    }

    static Answer of(Exception thrown, HttpServletRequest request) {
        for (Throwable cause : Throwables.getCausalChain(thrown)) {
            if (cause instanceof SignatureMismatch mismatch) {
                return answer(HttpServletResponse.SC_FORBIDDEN, "SignatureDoesNotMatch", mismatch.getMessage(),
                        mismatch.elements());
            } else if (cause instanceof AwsServiceException failure) {
                return ofS3(failure);
            }
        }
        Answer general = ProblemAnswers.of(thrown instanceof UncheckedIOException ? thrown.getCause() : thrown,
                request);  // logs unexpected failures
        String code = thrown instanceof ProblemException known ? code(known.problem()) : code(general.status());
        int status = switch (code) {
            case "EntityTooLarge" -> HttpServletResponse.SC_BAD_REQUEST;
            case "OperationAborted" -> HttpServletResponse.SC_CONFLICT;
            case "InternalError" -> HttpServletResponse.SC_INTERNAL_SERVER_ERROR;
            default -> general.status();
        };
        Answer answer =
                answer(status, code, thrown instanceof ProblemException known ? known.detail() : code, Map.of());
        general.header("Retry-After").ifPresent(seconds -> answer.with("Retry-After", seconds));
        return answer;
    }

    static String newRequestId() {
        return HexFormat.of().withUpperCase().toHexDigits(ThreadLocalRandom.current().nextLong());
    }

    /** Returns an XML document whose root has only elements with text. */
    static String document(String root, Map<String, String> elements) {
        StringBuilder xml = new StringBuilder(Xml.DECLARATION + "<" + root + ">");
        elements.forEach((name, text) ->
                xml.append(Xml.element(name, text)));
        return xml + "</" + root + ">";
    }

    private static Answer ofS3(AwsServiceException failure) {
        int status = failure.statusCode();
        String code = Objects.requireNonNullElse(S3Exceptions.errorCode(failure), code(status));
        String message = Objects.requireNonNullElse(failure.awsErrorDetails().errorMessage(), code);
        Answer answer = status == HttpServletResponse.SC_NOT_MODIFIED
                ? Answer.of(status).with(REQUEST_ID, newRequestId()) : answer(status, code, message, Map.of());
        Optional.ofNullable(S3Exceptions.httpResponse(failure))
                .ifPresent(http -> http.forEachHeader((name, values) -> answer.with(name, values.get(0))));
        return answer;
    }

    private static Answer answer(int status, String code, String message, Map<String, String> more) {
        String id = newRequestId();
        Map<String, String> elements = new LinkedHashMap<>();
        elements.put("Code", code);
        elements.put("Message", message);
        elements.putAll(more);
        elements.put("RequestId", id);
        return Answer.of(status).with(REQUEST_ID, id).body(XML, document("Error", elements).getBytes(UTF_8));
    }

    private static String code(Problem problem) {
        return switch (problem) {
            case BUCKET_NOT_FOUND -> "NoSuchBucket";
            case UPLOAD_NOT_FOUND -> "NoSuchUpload";
            case CHUNK_NOT_FOUND, CHUNK_DAMAGED, OBJECT_NOT_FOUND -> "InternalError";  // the key exists
            case FOLDER_NOT_EMPTY -> "BucketNotEmpty";
            default -> code(problem.status());
        };
    }

    private static String code(int status) {
        return switch (status) {
            case 401, 403 -> "AccessDenied";
            case 404, 410 -> "NoSuchKey";
            case 405 -> "MethodNotAllowed";
            case 408 -> "RequestTimeout";
            case 409, 423 -> "OperationAborted";
            case 412 -> "PreconditionFailed";
            case 413 -> "EntityTooLarge";
            case 416 -> "InvalidRange";
            case 421 -> "MisdirectedRequest";
            case 429 -> "SlowDown";
            case 500 -> "InternalError";
            case 501 -> "NotImplemented";
            case 502, 503 -> "ServiceUnavailable";
            case 507 -> "QuotaExceeded";
            default -> "InvalidArgument";
        };
    }
}
