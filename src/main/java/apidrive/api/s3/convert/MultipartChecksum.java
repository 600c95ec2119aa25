package apidrive.api.s3.convert;

import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.api.s3.format.ChecksumAlgorithm;
import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.request.S3Request;
import apidrive.common.xml.XmlElement;
import apidrive.directory.protocols.multipart.Multipart;

/** Computes the checksum of a multipart object from those of its parts, and compares it with the client's. */
public final class MultipartChecksum {
    private final ChecksumAlgorithm algorithm;
    private final boolean isFull;
    private final Optional<String> expected;

    private MultipartChecksum(ChecksumAlgorithm algorithm, boolean isFull, S3Request request) {
        this.algorithm = algorithm;
        this.isFull = isFull || algorithm == ChecksumAlgorithm.CRC64NVME;  // S3 has no composite CRC-64
        this.expected = request.header(algorithm.header());
    }

    /** Returns the checksum that the client chose at the start, or else the one that it sends for the completion. */
    public static Optional<MultipartChecksum> of(Multipart.Settings settings, S3Request request) {
        Optional<ChecksumAlgorithm> chosen = settings.checksumAlgorithm().map(ChecksumAlgorithm::valueOf);
        List<ChecksumAlgorithm> all = Stream.of(ChecksumAlgorithm.values())
                .filter(one -> chosen.equals(Optional.of(one)) || request.header(one.header()).isPresent()).toList();
        if (all.size() > 1) {
            throw S3Error.INVALID_REQUEST.because("An upload has only one checksum algorithm.");
        }
        return all.stream().findFirst().map(algorithm -> {
            boolean isFull = chosen.isPresent() ? settings.isFullChecksum()
                    : algorithm.isCrc() && !request.header(algorithm.header()).orElseThrow().contains("-");
            return new MultipartChecksum(algorithm, isFull, request);
        });
    }

    /** Adds checksums, which are given by the names of their algorithms. */
    public static XmlElement add(XmlElement element, Map<String, String> checksum) {
        checksum.forEach((name, value) -> element.add(ChecksumAlgorithm.valueOf(name).element(), value));
        return element;
    }

    /** Adds the checksum of a whole object, and its type. */
    public static XmlElement addWithType(XmlElement element, Map<String, String> checksum) {
        return add(element, checksum)
                .add("ChecksumType", checksum.values().stream().findAny().map(ChecksumAlgorithm::type));
    }

    /**
     * Returns the checksum by the name of its algorithm. Throws BadDigest if the client expects another, and
     * InvalidRequest if a part lacks its checksum.
     */
    public Map<String, String> combine(List<Multipart.Part> parts) {
        String digest = Base64.getEncoder().encodeToString(isFull ? ofAllBytes(parts) : ofChecksums(parts));
        String value = isFull ? digest : digest + "-" + parts.size();
        if (expected.filter(sent -> !sent.equals(value) && !sent.equals(digest)).isPresent()) {
            throw S3Error.BAD_DIGEST.because("The object's " + algorithm + " is " + value + ".");
        }
        return Map.of(algorithm.name(), value);
    }

    private byte[] ofAllBytes(List<Multipart.Part> parts) {
        byte[] crc = algorithm.begin().digest();
        for (Multipart.Part part : parts) {
            crc = algorithm.concatenate(crc, checksum(part), part.size());
        }
        return crc;
    }

    private byte[] ofChecksums(List<Multipart.Part> parts) {
        MessageDigest composite = algorithm.begin();
        parts.forEach(part -> composite.update(checksum(part)));
        return composite.digest();
    }

    private byte[] checksum(Multipart.Part part) {
        return Optional.ofNullable(part.checksum().get(algorithm.name())).map(algorithm::decode)
                .orElseThrow(() -> S3Error.INVALID_REQUEST.because("Part " + part.number() + " has no " + algorithm
                        + ". Name the algorithm when you create the upload."));
    }
}
