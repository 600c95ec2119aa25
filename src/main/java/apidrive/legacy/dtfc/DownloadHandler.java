package apidrive.legacy.dtfc;

import java.util.Map;
import java.util.Optional;

import apidrive.common.wire.Disposition;
import apidrive.http.Answer;
import apidrive.http.Drives;
import apidrive.http.download.ObjectResponder;
import apidrive.object.read.OpenObject;
import apidrive.parser.Parsers;
import jakarta.servlet.http.HttpServletRequest;

/** Answers reads of files and of their metadata. */
public final class DownloadHandler {
    private final Drives drives;
    private final ObjectResponder responder;
    private final MediaMetadata media;

    public DownloadHandler(Drives drives, ObjectResponder responder, Parsers parsers) {
        this.drives = drives;
        this.responder = responder;
        this.media = new MediaMetadata(parsers);
    }

    /** Returns the answer to a GET or HEAD. */
    Answer download(DtfcFile file, HttpServletRequest request) {
        Optional<String> name = Optional.of(file.fileName()).filter(text -> !text.isEmpty());
        return responder.of(open(file), file.downloadLabel(), file.storedAt(),
                Map.of("Content-Disposition", Disposition.of(true, name)), request);
    }

    /** Returns the metadata in the file; empty if it cannot be read. Throws what a retrieval throws. */
    Optional<Map<String, Object>> metadata(DtfcFile file) {
        return media.of(open(file), file.fileName());
    }

    private OpenObject open(DtfcFile file) {
        return drives.openPublic(file.object(), file.sha512());
    }
}
