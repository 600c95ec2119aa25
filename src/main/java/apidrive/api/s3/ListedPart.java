package apidrive.api.s3;

import static javax.xml.stream.XMLStreamConstants.START_ELEMENT;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

import apidrive.directory.s3.Multipart;
import org.gaul.s3proxy.S3ErrorCode;
import org.gaul.s3proxy.S3ProxyException;
import org.gaul.s3proxy.checksum.FlexChecksum;

/** A part as the client lists it to complete an upload, with its checksums by the names of their algorithms. */
record ListedPart(int number, String md5, Map<String, String> checksum) {
    private static final Pattern MD5 = Pattern.compile("[0-9a-f]{32}");

    /** Reads a {@code CompleteMultipartUpload} document. If a number is repeated, the last one counts. */
    static List<ListedPart> parse(byte[] document) {
        TreeMap<Integer, ListedPart> parts = new TreeMap<>();
        try {
            XMLStreamReader xml = Xml.reader(document);
            xml.nextTag();
            while (xml.nextTag() == START_ELEMENT) {
                ListedPart part = of(Xml.children(xml));
                if (parts.higherKey(part.number()) != null) {
                    throw new S3ProxyException(S3ErrorCode.INVALID_PART_ORDER);
                }
                parts.put(part.number(), part);
                if (parts.size() > MultipartUploads.MAX_PARTS) {
                    throw new S3ProxyException(S3ErrorCode.INVALID_PART);
                }
            }
        } catch (XMLStreamException | NumberFormatException e) {
            throw new S3ProxyException(S3ErrorCode.MALFORMED_X_M_L, e);
        }
        if (parts.isEmpty()) {
            throw new S3ProxyException(S3ErrorCode.MALFORMED_X_M_L, "The list has no parts.");
        }
        return List.copyOf(parts.values());
    }

    /** Whether an object with this ETag consists of these parts. */
    static boolean haveEntityTag(List<ListedPart> parts, String entityTag) {
        List<String> md5s = parts.stream().map(ListedPart::md5).toList();
        return md5s.stream().allMatch(MD5.asMatchPredicate()) && Multipart.entityTag(md5s).equals(entityTag);
    }

    boolean matches(Multipart.Part stored) {
        return md5.equals(stored.md5()) && stored.checksum().entrySet().stream()
                .allMatch(sum -> checksum.getOrDefault(sum.getKey(), sum.getValue()).equals(sum.getValue()));
    }

    private static ListedPart of(Map<String, String> elements) {
        Map<String, String> checksum = Stream.of(FlexChecksum.values())
                .filter(algorithm -> !elements.getOrDefault(algorithm.element(), "").isEmpty())
                .collect(Collectors.toMap(FlexChecksum::name, algorithm -> elements.get(algorithm.element())));
        return new ListedPart(Integer.parseInt(elements.getOrDefault("PartNumber", "").strip()),
                elements.getOrDefault("ETag", "").replace("\"", "").strip(), checksum);
    }
}
