package apidrive.common.xml;

/** A document is not well-formed, exceeds a limit, or lacks the expected elements. The message is for its sender. */
public final class MalformedXml extends RuntimeException {
    MalformedXml(String message) {
        super(message, null, false, false);
    }
}
