package apidrive.api.s3.convert;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

import apidrive.api.s3.format.ChecksumAlgorithm;
import apidrive.api.s3.format.S3Error;
import apidrive.common.xml.XmlElement;
import apidrive.directory.protocols.multipart.Multipart;

/** A part as the client lists it to complete an upload, with its checksums by the names of their algorithms. */
public record ListedPart(int number, String md5, Map<String, String> checksum) {
    private static final Pattern MD5 = Pattern.compile("[0-9a-f]{32}");

    /** Reads a {@code CompleteMultipartUpload} document. If a number is repeated, the last one counts. */
    public static List<ListedPart> parse(byte[] document) {
        TreeMap<Integer, ListedPart> parts = new TreeMap<>();
        for (XmlElement element : XmlElement.parse(document, "CompleteMultipartUpload").children("Part")) {
            ListedPart part = of(element);
            if (parts.higherKey(part.number()) != null) {
                throw S3Error.INVALID_PART_ORDER.because("The parts must be listed in the order of their numbers.");
            }
            parts.put(part.number(), part);
        }
        if (parts.isEmpty()) {
            throw S3Error.MALFORMED_XML.because("The list has no parts.");
        }
        return List.copyOf(parts.values());
    }

    /** Whether an object with this ETag consists of these parts. */
    public static boolean haveEntityTag(List<ListedPart> parts, String entityTag) {
        List<String> md5s = parts.stream().map(ListedPart::md5).toList();
        return md5s.stream().allMatch(MD5.asMatchPredicate()) && Multipart.entityTag(md5s).equals(entityTag);
    }

    public boolean matches(Multipart.Part stored) {
        return md5.equals(stored.md5()) && stored.checksum().entrySet().stream()
                .allMatch(sum -> checksum.getOrDefault(sum.getKey(), sum.getValue()).equals(sum.getValue()));
    }

    private static ListedPart of(XmlElement element) {
        String number = element.requireChild("PartNumber").text().strip();
        if (!number.matches("\\d{1,9}")) {
            throw S3Error.MALFORMED_XML.because("PartNumber must be a number.");
        }
        Map<String, String> checksum = new HashMap<>();
        for (ChecksumAlgorithm algorithm : ChecksumAlgorithm.values()) {
            element.text(algorithm.element()).filter(value -> !value.isEmpty())
                    .ifPresent(value -> checksum.put(algorithm.name(), value));
        }
        return new ListedPart(Integer.parseInt(number), element.text("ETag").orElse("").replace("\"", "").strip(),
                checksum);
    }
}
