package apidrive.api.dtfc;

import java.util.Map;

import apidrive.api.http.Answer;
import apidrive.manifest.Label;
import apidrive.wire.Document;
import apidrive.wire.Format;

/** Describes files in JSON, in the form of an attachment stub of CouchDB. */
final class AttachmentStub {
    private static final String TYPE = "text/plain";
    private static final String TYPE_IN_UTF8 = "text/plain; charset=utf-8";

    private AttachmentStub() {
    }

    /** Describes a file that was stored, or found by its name. */
    static Answer of(DtfcFile content) {
        return answer(TYPE, described(new Document(), content, content.mediaType()).with("stub", true));
    }

    /** Describes a file that was deleted. The media type has no parameters; it is empty if it is the default type. */
    static Answer deleted(DtfcFile content) {
        String type = Label.of(content.mediaType(), null).plainType();
        return answer(TYPE_IN_UTF8, described(new Document().with("deleted", true), content, type.equals(Label.OCTETS) ? "" : type)
                .with("stub", true));
    }

    /** Describes a file together with the metadata in it, for which dtfc defines no format. */
    static Answer facts(DtfcFile content, Map<String, Object> facts) {
        Document metadata = new Document();
        facts.forEach(metadata::with);
        return answer(Format.JSON_TYPE, described(new Document(), content, content.mediaType()).with("metadata", metadata));
    }

    private static Document described(Document document, DtfcFile content, String type) {
        return document.with("sha512", content.sha512()).with("filename", content.fileName())
                .with("length", content.object().size())
                .with("content_type", type);
    }

    private static Answer answer(String type, Document document) {
        return Answer.of(200).with("X-Content-Type-Options", "nosniff").body(type, Format.JSON.write(document));
    }
}
