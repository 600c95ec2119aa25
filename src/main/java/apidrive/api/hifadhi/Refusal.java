package apidrive.api.hifadhi;

/** A failure for which Hifadhi has its own status and text. Invalid input is MALFORMED instead. */
final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    Refusal(int status, String text) {
        super(text, null, false, false);
        this.status = status;
    }

    static Refusal notFound(QueryString file) {
        return new Refusal(404, "Does not exist " + file.name() + " on instance " + file.instance());
    }

    static Refusal denied(QueryString file) {
        return new Refusal(401, "Access denied for file " + file.name() + " from instance " + file.instance());
    }

    static Refusal unknownInstance(QueryString file) {
        return new Refusal(404, "Could not find instance " + file.instance());
    }

    static Refusal unreachable(QueryString file) {
        return new Refusal(502, "Connection to instance " + file.instance() + " failed");
    }

    int status() {
        return status;
    }
}
