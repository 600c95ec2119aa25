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
    private final LocalObjects own;
    private final ObjectResponder handout;
    private final MediaMetadata facts = new MediaMetadata();

    public DownloadHandler(ObjectReader reader, LocalObjects own, ObjectResponder handout) {
        this.reader = reader;
        this.own = own;
        this.handout = handout;
    }

    /** Returns the answer to a GET or HEAD; empty if {@code hereOnly} and a chunk is not on this node. */
    Optional<Answer> give(DtfcFile content, boolean hereOnly, HttpServletRequest request) {
        Optional<OpenObject> object = hereOnly ? own.find(content.object())
                : Optional.of(reader.open(content.object(), content.sha512()));
        Optional<String> name = Optional.of(content.fileName()).filter(text -> !text.isEmpty());
        return object.map(open -> handout.of(open, content.shown(), content.storedAt(),
                Map.of("Content-Disposition", Disposition.of(true, name)), request));
    }

    /** Returns the metadata in the file; empty if it cannot be read. Throws what a retrieval throws. */
    Optional<Map<String, Object>> facts(DtfcFile content) throws IOException {
        return facts.of(reader.open(content.object()), content.fileName());
    }
}
