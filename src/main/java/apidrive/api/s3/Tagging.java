package apidrive.api.s3;

import static javax.xml.stream.XMLStreamConstants.START_ELEMENT;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

import apidrive.api.s3.request.Features;
import apidrive.api.s3.request.S3Request;
import apidrive.common.wire.HeaderText;
import apidrive.directory.s3.KeyVersion;
import apidrive.directory.s3.ObjectKey;
import apidrive.http.Bodies;
import apidrive.http.FileUrl;
import com.google.common.escape.Escaper;
import com.google.common.xml.XmlEscapers;
import jakarta.servlet.http.HttpServletResponse;
import org.gaul.s3proxy.S3ErrorCode;
import org.gaul.s3proxy.S3ProxyException;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Answers {@code ?tagging} of an object, which S3Proxy lacks. The limits are those of S3. */
record Tagging(S3Storage storage, S3Call call) {

    private static final int MAX_TAGS = 10;
    private static final int MAX_XML_BYTES = 65_536;
    private static final String CHARACTER = "[^\\p{Cc}\\p{Cs}\\x{FFFE}\\x{FFFF}]";
    private static final Pattern NAME = Pattern.compile(CHARACTER + "{1,128}");
    private static final Pattern VALUE = Pattern.compile(CHARACTER + "{0,256}");
    private static final String DOCUMENT = """
            <?xml version="1.0" encoding="UTF-8"?>
            <Tagging xmlns="http://s3.amazonaws.com/doc/2006-03-01/"><TagSet>%s</TagSet></Tagging>""";

    /** Returns the tags in {@code x-amz-tagging}, which has the form of a URL's query. */
    static Map<String, String> ofHeader(S3Request request) {
        Map<String, String> tags = new HashMap<>();
        for (String pair : HeaderText.decode(request.header("x-amz-tagging").orElse("")).split("&")) {
            if (!pair.isEmpty()) {
                String[] parts = pair.replace('+', ' ').split("=", 2);
                add(tags, FileUrl.decoded(parts[0]), parts.length < 2 ? "" : FileUrl.decoded(parts[1]));
            }
        }
        return tags;
    }

    /** Returns the tags in a {@code Tagging} document. A DTD is an error. */
    static Map<String, String> ofXml(byte[] document) {
        try {
            XMLStreamReader xml = Xml.reader(document);
            for (String name : List.of("Tagging", "TagSet")) {
                if (xml.nextTag() != START_ELEMENT || !Xml.name(xml).equals(name)) {
                    throw new XMLStreamException("the element " + name + " is missing");
                }
            }
            Map<String, String> tags = new HashMap<>();
            while (xml.nextTag() == START_ELEMENT) {
                Map<String, String> tag = Xml.children(xml);
                add(tags, tag.getOrDefault("Key", ""), tag.getOrDefault("Value", ""));
            }
            return tags;
        } catch (XMLStreamException e) {
            throw new S3ProxyException(S3ErrorCode.MALFORMED_X_M_L, e);
        }
    }

    void answer(HttpServletResponse response) throws IOException {
        S3Request request = call.request();
        if (request.key().isEmpty()) {
            throw Features.notImplemented("Tagging of buckets");
        }
        ObjectKey key = call.key(request.bucket(), request.key());
        Optional<String> id = request.parameter("versionId");
        KeyVersion version = ObjectReads.require(key, id.orElse(null), storage.keys().find(key, id, call.caller()));
        switch (request.method()) {
            case "GET" -> {
                response.setContentType(ErrorAnswers.XML);
                response.getWriter().write(document(version.attributes().tags()));
            }
            case "PUT" -> storage.keys().setTags(key, version.id(), call.caller(),
                    ofXml(Bodies.read(request.body(), -1, MAX_XML_BYTES)));
            case "DELETE" -> {
                storage.keys().setTags(key, version.id(), call.caller(), Map.of());
                response.setStatus(HttpServletResponse.SC_NO_CONTENT);
            }
            default -> throw new S3ProxyException(S3ErrorCode.METHOD_NOT_ALLOWED);
        }
        Optional.ofNullable(ObjectHeaders.versionId(version))
                .ifPresent(value -> response.setHeader("x-amz-version-id", value));
    }

    private static String document(Map<String, String> tags) {
        Escaper escaper = XmlEscapers.xmlContentEscaper();
        StringBuilder xml = new StringBuilder();
        new TreeMap<>(tags).forEach((name, value) -> xml.append("<Tag><Key>%s</Key><Value>%s</Value></Tag>"
                .formatted(escaper.escape(name), escaper.escape(value))));
        return DOCUMENT.formatted(xml);
    }

    private static void add(Map<String, String> tags, String name, String value) {
        if (!NAME.matcher(name).matches() || !VALUE.matcher(value).matches()) {
            throw invalid("A tag has a key of 1 to 128 printable characters, and a value of at most 256.");
        }
        if (tags.put(name, value) != null || tags.size() > MAX_TAGS) {
            throw invalid("An object has at most " + MAX_TAGS + " tags, with different keys.");
        }
    }

    private static RuntimeException invalid(String message) {
        return S3Exception.builder().statusCode(HttpServletResponse.SC_BAD_REQUEST)
                .awsErrorDetails(AwsErrorDetails.builder().errorCode("InvalidTag").errorMessage(message).build())
                .build();
    }
}
