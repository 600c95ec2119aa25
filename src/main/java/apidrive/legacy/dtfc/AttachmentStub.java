package apidrive.legacy.dtfc;

import java.util.Map;

import apidrive.common.tree.Label;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.http.Answer;

/** Describes files in JSON, in the format of a CouchDB attachment stub. */
final class AttachmentStub {
    private static final String TYPE = "text/plain";
    private static final String TYPE_IN_UTF8 = "text/plain; charset=utf-8";

    private AttachmentStub() {
    }

    /** Describes a file that was stored, or found by its name. */
    static Answer of(DtfcFile file) {
        return answer(TYPE, describe(new Document(), file, file.mediaType()).with("stub", true));
    }

    /** Describes a file that was deleted. The media type has no parameters; it is empty if it is the default type. */
    static Answer deleted(DtfcFile file) {
        String type = Label.of(file.mediaType(), null).plainType();
        return answer(TYPE_IN_UTF8,
                describe(new Document().with("deleted", true), file, type.equals(Label.OCTETS) ? "" : type)
                .with("stub", true));
    }

    /** Describes a file together with the metadata in it, for which dtfc defines no format. */
    static Answer withMetadata(DtfcFile file, Map<String, Object> values) {
        Document metadata = new Document();
        values.forEach(metadata::with);
        return answer(Format.JSON_TYPE, describe(new Document(), file, file.mediaType()).with("metadata", metadata));
    }

    private static Document describe(Document document, DtfcFile file, String type) {
        return document.with("sha512", file.sha512()).with("filename", file.fileName())
                .with("length", file.object().size())
                .with("content_type", type);
    }

    private static Answer answer(String type, Document document) {
        return Answer.of(200).with("X-Content-Type-Options", "nosniff").body(type, Format.JSON.write(document));
    }
}
