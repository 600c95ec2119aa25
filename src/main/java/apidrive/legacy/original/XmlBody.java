package apidrive.legacy.original;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.Optional;
import java.util.function.Function;

import apidrive.common.wire.Document;
import apidrive.common.wire.DriveRequest;
import apidrive.common.xml.MalformedXml;
import apidrive.common.xml.XmlElement;

/** The bodies of {@code store} and {@code retrieve} in XML, in the form of .NET's data contracts. */
final class XmlBody {
    /** A full chunk has 87,384 characters in base64; the rest is for line breaks and other members. */
    static final int MAX_BYTES = 128 << 10;

    private static final XmlElement.Limits LIMITS = new XmlElement.Limits(100, MAX_BYTES);
    private static final String START = """
            <DriveResponseContract xmlns:i="http://www.w3.org/2001/XMLSchema-instance" \
            xmlns="http://schemas.datacontract.org/2004/07/APIDrive.Contracts">""";
    private static final String END = "</DriveResponseContract>";

    private XmlBody() {
    }

    /** Reads the members like those in JSON: their case does not matter, and others are ignored. Throws MALFORMED. */
    static DriveRequest readRequest(byte[] body) {
        try {
            XmlElement root = XmlElement.parse(body, LIMITS);
            return new DriveRequest(member(root, "Data", DriveRequest::data), member(root, "Id", DriveRequest::id),
                    null, member(root, "Copies", DriveRequest::copies), member(root, "Ack", DriveRequest::ack));
        } catch (MalformedXml e) {
            throw MALFORMED.because(e.getMessage(), e);
        }
    }

    /** Writes the members {@code Data} and {@code Id}, which are all that the original's answers have. */
    static byte[] write(Document answer) {
        String data = element("Data", answer.bytes("Data").map(Base64.getEncoder()::encodeToString));
        return (START + data + element("Id", answer.id("Id")) + END).getBytes(UTF_8);
    }

    /** Returns the value of the last member with this name; null if it is missing or nil. */
    private static <T> T member(XmlElement root, String name, Function<String, T> parser) {
        return root.children().reversed().stream().filter(child -> child.name().equalsIgnoreCase(name)).findFirst()
                .filter(child -> !child.isNil()).map(child -> parser.apply(child.requireOnly().text().strip()))
                .orElse(null);
    }

    /** Base64 and GUIDs need no escaping. */
    private static String element(String name, Optional<?> value) {
        return value.map(text -> "<" + name + ">" + text + "</" + name + ">")
                .orElse("<" + name + " i:nil=\"true\" />");
    }
}
