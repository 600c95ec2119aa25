package apidrive.api.s3.format;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** Ends a request with one of S3's errors. The message is sent to the client. */
public final class S3Failure extends RuntimeException {
    private final int status;
    private final String code;
    private final transient Map<String, String> headers = new LinkedHashMap<>();
    private final transient Map<String, String> elements = new TreeMap<>();

    S3Failure(int status, String code, String message) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
    }

    /** Adds a header to the answer. */
    public S3Failure withHeader(String name, String value) {
        headers.put(name, value);
        return this;
    }

    /** Adds elements to the error document. */
    public S3Failure withElements(Map<String, String> texts) {
        elements.putAll(texts);
        return this;
    }

    public int status() {
        return status;
    }

    /** The text of the element {@code Code}, such as {@code NoSuchKey}. */
    public String code() {
        return code;
    }

    public Map<String, String> headers() {
        return headers;
    }

    public Map<String, String> elements() {
        return elements;
    }
}
