package apidrive.api.s3;

import static jakarta.servlet.http.HttpServletResponse.SC_NO_CONTENT;
import static jakarta.servlet.http.HttpServletResponse.SC_OK;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.api.s3.convert.ObjectHeaders;
import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.format.S3Xml;
import apidrive.api.s3.request.S3Request;
import apidrive.common.wire.HeaderText;
import apidrive.common.xml.XmlElement;
import apidrive.directory.protocols.s3.BucketSettings;
import apidrive.directory.protocols.s3.KeyVersion;
import apidrive.http.Answer;
import apidrive.http.FileUrl;

/** Answers {@code ?tagging} of buckets and objects. The limits are those of S3. */
record Tagging(S3Storage storage, S3Call call) {
    private static final String ROOT = "Tagging";
    private static final int MAX_OF_OBJECT = 10;
    private static final int MAX_OF_BUCKET = 50;
    private static final String CHARACTER = "[^\\p{Cc}\\p{Cs}\\x{FFFE}\\x{FFFF}]";
    private static final Pattern NAME = Pattern.compile(CHARACTER + "{1,128}");
    private static final Pattern VALUE = Pattern.compile(CHARACTER + "{0,256}");

    /** Returns the tags in {@code x-amz-tagging}, which has the form of a URL's query. */
    static Map<String, String> ofHeader(S3Request request) {
        Map<String, String> tags = new HashMap<>();
        for (String pair : HeaderText.decode(request.header("x-amz-tagging").orElse("")).split("&")) {
            if (!pair.isEmpty()) {
                String[] parts = pair.replace('+', ' ').split("=", 2);
                add(tags, FileUrl.decoded(parts[0]), parts.length < 2 ? "" : FileUrl.decoded(parts[1]), MAX_OF_OBJECT);
            }
        }
        return tags;
    }

    /** Returns the tags of an object in a {@code Tagging} document. */
    static Map<String, String> ofXml(byte[] document) {
        return read(XmlElement.parse(document, ROOT).requireChild("TagSet"), MAX_OF_OBJECT);
    }

    /** Returns the document to store for the tags of a bucket, the children of {@code set}; empty if none. */
    static Optional<String> ofBucket(XmlElement set) {
        return Optional.of(read(set, MAX_OF_BUCKET)).filter(tags -> !tags.isEmpty())
                .map(tags -> document(tags).toXml());
    }

    /** Returns the tags among the conditions of a lifecycle rule. */
    static Map<String, String> ofFilter(XmlElement conditions) {
        return read(XmlElement.of("TagSet").addAll(conditions.children("Tag").stream()), MAX_OF_OBJECT);
    }

    /** Returns a {@code Tag} element for each tag, sorted by key. */
    static Stream<XmlElement> describe(Map<String, String> tags) {
        return new TreeMap<>(tags).entrySet().stream()
                .map(tag -> XmlElement.of("Tag").add("Key", tag.getKey()).add("Value", tag.getValue()));
    }

    Answer getOfObject() {
        KeyVersion version = new ObjectReads(storage, call).find();
        return ObjectHeaders.withVersion(call.answer(document(version.attributes().tags())), version);
    }

    Answer putOfObject() {
        return setOfObject(ofXml(call.document()));
    }

    Answer deleteOfObject() {
        return setOfObject(Map.of()).status(SC_NO_CONTENT);
    }

    Answer getOfBucket() {
        String stored = storage.settings().get(call.space(), call.bucket(), call.caller(), BucketSettings.Name.TAGS)
                .orElseThrow(() -> S3Error.NO_SUCH_TAG_SET.because("The bucket has no tags."));
        return call.answer(document(read(XmlElement.parse(stored.getBytes(UTF_8), ROOT).requireChild("TagSet"),
                MAX_OF_BUCKET)));
    }

    Answer putOfBucket() {
        return setOfBucket(ofBucket(call.xml(ROOT).requireChild("TagSet")));
    }

    Answer deleteOfBucket() {
        return setOfBucket(Optional.empty());
    }

    private Answer setOfObject(Map<String, String> tags) {
        KeyVersion version = new ObjectReads(storage, call).find();
        storage.keys().setTags(call.key(), version.id(), call.caller(), tags);
        return ObjectHeaders.withVersion(Answer.of(SC_OK), version);
    }

    private Answer setOfBucket(Optional<String> document) {
        storage.settings().set(call.space(), call.bucket(), call.caller(), BucketSettings.Name.TAGS, document);
        return Answer.of(SC_NO_CONTENT);
    }

    private static Map<String, String> read(XmlElement set, int limit) {
        Map<String, String> tags = new HashMap<>();
        for (XmlElement tag : set.requireOnly("Tag").children("Tag")) {
            add(tags, tag.text("Key").orElse(""), tag.text("Value").orElse(""), limit);
        }
        return tags;
    }

    private static XmlElement document(Map<String, String> tags) {
        return S3Xml.root(ROOT).add(XmlElement.of("TagSet").addAll(describe(tags)));
    }

    private static void add(Map<String, String> tags, String name, String value, int limit) {
        if (!NAME.matcher(name).matches() || !VALUE.matcher(value).matches()) {
            throw S3Error.INVALID_TAG
                    .because("A tag has a key of 1 to 128 printable characters, and a value of at most 256.");
        }
        if (tags.put(name, value) != null || tags.size() > limit) {
            throw S3Error.INVALID_TAG.because("There can be at most " + limit + " tags, with different keys.");
        }
    }
}
