package apidrive.api.dtfc;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;

import apidrive.api.http.Answer;
import apidrive.api.object.ObjectResponder;
import apidrive.object.read.LocalObjects;
import apidrive.object.read.ObjectReader;
import apidrive.object.read.OpenObject;
import apidrive.wire.Disposition;
import jakarta.servlet.http.HttpServletRequest;

/** Answers reads of files and of their metadata. */
public final class DownloadHandler {
    private final ObjectReader reader;
    private final LocalObjects localObjects;
    private final ObjectResponder responder;
    private final MediaMetadata media = new MediaMetadata();

    public DownloadHandler(ObjectReader reader, LocalObjects localObjects, ObjectResponder responder) {
        this.reader = reader;
        this.localObjects = localObjects;
        this.responder = responder;
    }

    /** Returns the answer to a GET or HEAD; empty if {@code hereOnly} and a chunk is not on this node. */
    Optional<Answer> download(DtfcFile file, boolean hereOnly, HttpServletRequest request) {
        Optional<OpenObject> object = hereOnly ? localObjects.find(file.object())
                : Optional.of(reader.open(file.object(), file.sha512()));
        Optional<String> name = Optional.of(file.fileName()).filter(text -> !text.isEmpty());
        return object.map(open -> responder.of(open, file.downloadLabel(), file.storedAt(),
                Map.of("Content-Disposition", Disposition.of(true, name)), request));
    }

    /** Returns the metadata in the file; empty if it cannot be read. Throws what a retrieval throws. */
    Optional<Map<String, Object>> metadata(DtfcFile file) throws IOException {
        return media.of(reader.open(file.object()), file.fileName());
    }
}
