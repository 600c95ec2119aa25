package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

import apidrive.api.s3.convert.MultipartChecksum;
import apidrive.api.s3.convert.ObjectHeaders;
import apidrive.api.s3.convert.S3Conditions;
import apidrive.api.s3.format.S3Xml;
import apidrive.api.s3.request.S3Request;
import apidrive.common.xml.XmlElement;
import apidrive.directory.protocols.multipart.Multipart;
import apidrive.directory.protocols.s3.KeyVersion;
import apidrive.http.Answer;
import apidrive.http.HttpDate;
import com.google.common.base.Splitter;

/** Answers GetObjectAttributes. */
record ObjectAttributes(S3Storage storage, S3Call call) {
    private static final String WANTED = "x-amz-object-attributes";
    private static final List<String> NAMES = List.of("ETag", "Checksum", "ObjectParts", "StorageClass", "ObjectSize");
    private static final int MAX_PARTS = 1_000;

    Answer get() {
        List<String> wanted = Splitter.on(',').trimResults().splitToList(call.request().header(WANTED).orElse(""));
        if (!NAMES.containsAll(wanted)) {
            throw MALFORMED.because(WANTED + " must list some of " + String.join(", ", NAMES));
        }
        KeyVersion version = new ObjectReads(storage, call).find();
        S3Conditions.of(call.request(), "").require(version);
        XmlElement root = S3Xml.root("GetObjectAttributesResponse");
        NAMES.stream().filter(wanted::contains).forEach(name -> attribute(name, version).ifPresent(root::add));
        return ObjectHeaders.withVersion(call.answer(root), version)
                .with("Last-Modified", HttpDate.of(ObjectHeaders.lastModified(version)));
    }

    private Optional<XmlElement> attribute(String name, KeyVersion version) {
        XmlElement element = XmlElement.of(name);
        Map<String, String> checksum = version.attributes().checksum();
        return switch (name) {
            case "ETag" -> Optional.of(element.withText(ObjectHeaders.entityTag(version.file()).replace("\"", "")));
            case "Checksum" -> Optional.of(MultipartChecksum.addWithType(element, checksum))
                    .filter(_ -> !checksum.isEmpty());
            case "ObjectParts" -> addParts(element, version);
            case "StorageClass" ->
                    Optional.of(element.withText(ObjectHeaders.storageClass(ObjectHeaders.label(version))));
            default -> Optional.of(element.withText(version.size()));
        };
    }

    /** Parts are counted from 1, without gaps. */
    private Optional<XmlElement> addParts(XmlElement element, KeyVersion version) {
        int limit = Math.min(MAX_PARTS, number("x-amz-max-parts").orElse(MAX_PARTS));
        int marker = number("x-amz-part-number-marker").orElse(0);
        return storage.multiparts().partsOf(version, marker, limit).map(page -> {
            List<Multipart.Part> parts = page.parts();
            int after = Math.min(page.total(), marker);
            int end = after + parts.size();
            return element.add("PartsCount", page.total()).add("PartNumberMarker", after)
                    .add("NextPartNumberMarker", end).add("MaxParts", limit).add("IsTruncated", end < page.total())
                    .addAll(IntStream.range(0, parts.size()).mapToObj(index -> MultipartChecksum.add(XmlElement
                            .of("Part").add("PartNumber", after + index + 1).add("Size", parts.get(index).size()),
                            parts.get(index).checksum())));
        });
    }

    private Optional<Integer> number(String header) {
        return call.request().header(header).map(text -> S3Request.number(header, text));
    }
}
