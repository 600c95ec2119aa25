package apidrive.legacy.sos;

import java.util.Optional;
import java.util.Set;

import apidrive.common.config.ProtocolName;
import apidrive.http.Answer;
import jakarta.servlet.http.HttpServletRequest;

/**
 * The download routes of the SOS API server: {@code GET} and {@code HEAD} of {@code /fetch/{id}} and
 * {@code /fetch/{id}.ext}.
 */
public final class DownloadProtocol extends SosProtocol {
    private static final String ROOT = "/fetch";

    private final Blobs blobs;

    public DownloadProtocol(Blobs blobs) {
        super(ProtocolName.SOS_DOWNLOAD, Set.of(ROOT), UploadProtocol.REFUSAL);
        this.blobs = blobs;
    }

    @Override
    Optional<Answer> route(HttpServletRequest request, String path) {
        return below(ROOT, path).filter(_ -> isRead(request)).map(file -> fetch(id(file), request));
    }

    private Answer fetch(String id, HttpServletRequest request) {
        try {
            Optional<Answer> found = Blobs.isId(id) ? blobs.get(id, request) : Optional.empty();
            boolean shouldClose = found.isEmpty() || request.getMethod().equals("HEAD");
            Answer answer = found.orElseGet(() -> Answer.of(404));
            return shouldClose ? withConnectionClose(answer) : answer;
        } catch (RuntimeException e) {
            return SosAnswers.readError(e, request);
        }
    }

    /** Returns the name without its last extension. */
    private static String id(String file) {
        return file.contains(".") ? file.substring(0, file.lastIndexOf('.')) : file;
    }
}
