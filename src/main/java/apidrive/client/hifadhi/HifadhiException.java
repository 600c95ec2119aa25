package apidrive.client.hifadhi;

import java.io.IOException;

/** An instance refused a request. The message is the text of its answer. */
public final class HifadhiException extends IOException {
    private final int status;

    HifadhiException(int status, String text) {
        super(text);
        this.status = status;
    }

    /** The HTTP status, such as 401 for a wrong password. */
    public int status() {
        return status;
    }
}
