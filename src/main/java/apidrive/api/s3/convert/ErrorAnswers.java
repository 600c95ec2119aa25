package apidrive.api.s3.convert;

import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.format.S3Failure;
import apidrive.api.s3.format.S3Xml;
import apidrive.api.s3.request.Signatures;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.xml.MalformedXml;
import apidrive.common.xml.XmlElement;
import apidrive.http.Answer;
import apidrive.http.ProblemAnswers;
import com.google.common.base.Throwables;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** Turns every failure into the error document of S3, or of STS. */
public final class ErrorAnswers {
    public static final String REQUEST_ID = "x-amz-request-id";
    private static final Map<String, String> STS_CODES = Map.of("InvalidAccessKeyId", "InvalidClientTokenId",
            "InvalidToken", "InvalidClientTokenId", "InvalidArgument", "ValidationError",
            "MalformedPolicy", "MalformedPolicyDocument");

    private ErrorAnswers() {
    }

    public static Answer of(Exception thrown, HttpServletRequest request) {
        for (Throwable cause : Throwables.getCausalChain(thrown)) {
            if (cause instanceof MalformedXml) {
                return of(S3Error.MALFORMED_XML.because(cause.getMessage()), request);
            }
            if (cause instanceof S3Failure failure) {
                Answer answer =
                        answer(failure.status(), failure.code(), failure.getMessage(), failure.elements(), request);
                failure.headers().forEach(answer::with);
                return answer;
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
        Answer answer = answer(status, code, thrown instanceof ProblemException known ? known.detail() : code,
                Map.of(), request);
        for (String name : List.of("Retry-After", "Content-Range")) {
            general.header(name).ifPresent(value -> answer.with(name, value));
        }
        return answer;
    }

    public static String newRequestId() {
        return HexFormat.of().withUpperCase().toHexDigits(ThreadLocalRandom.current().nextLong());
    }

    private static Answer answer(int status, String code, String message, Map<String, String> more,
            HttpServletRequest request) {
        String id = newRequestId();
        boolean isSts = Signatures.isForSts(request);
        XmlElement error = XmlElement.of("Error").add("Code", isSts ? STS_CODES.getOrDefault(code, code) : code)
                .add("Message", message);
        more.forEach(error::add);
        XmlElement root =
                isSts ? XmlElement.of("ErrorResponse").withAttribute("xmlns", S3Xml.STS_NAMESPACE).add(error) : error;
        return Answer.of(status).with(REQUEST_ID, id)
                .body(XmlElement.MEDIA_TYPE, root.add("RequestId", id).toDocument());
    }

    /** Returns S3's code for a problem. */
    public static String code(Problem problem) {
        return switch (problem) {
            case BUCKET_NOT_FOUND -> "NoSuchBucket";
            case UPLOAD_NOT_FOUND -> "NoSuchUpload";
            case CHUNK_NOT_FOUND, CHUNK_DAMAGED, OBJECT_NOT_FOUND -> "InternalError";  // the key exists
            case NAME_TAKEN -> "BucketAlreadyExists";
            case MALFORMED_POLICY -> "MalformedPolicy";
            case ACLS_DISABLED -> "AccessControlListNotSupported";
            case ACL_IN_USE -> "InvalidBucketAclWithObjectOwnership";
            case NO_OBJECT_LOCK -> "InvalidRequest";
            case INVALID_RETENTION -> "InvalidRetentionPeriod";
            case BUCKET_STATE -> "InvalidBucketState";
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
