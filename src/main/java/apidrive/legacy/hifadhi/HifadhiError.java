package apidrive.legacy.hifadhi;

/** A failure for which Hifadhi has its own status and text. Invalid input is MALFORMED instead. */
final class HifadhiError extends RuntimeException {
    private final int status;

    HifadhiError(int status, String text) {
        super(text, null, false, false);
        this.status = status;
    }

    static HifadhiError notFound(QueryString file) {
        return new HifadhiError(404, "Does not exist " + file.name() + " on instance " + file.instance());
    }

    static HifadhiError denied(QueryString file) {
        return new HifadhiError(401, "Access denied for file " + file.name() + " from instance " + file.instance());
    }

    static HifadhiError unknownInstance(QueryString file) {
        return new HifadhiError(404, "Could not find instance " + file.instance());
    }

    static HifadhiError unreachable(QueryString file) {
        return new HifadhiError(502, "Connection to instance " + file.instance() + " failed");
    }

    int status() {
        return status;
    }
}
