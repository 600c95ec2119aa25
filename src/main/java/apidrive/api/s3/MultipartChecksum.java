package apidrive.api.s3;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.api.s3.request.S3Request;
import apidrive.directory.s3.Multipart;
import org.gaul.s3proxy.S3ErrorCode;
import org.gaul.s3proxy.S3ProxyException;
import org.gaul.s3proxy.checksum.FlexChecksum;
import software.amazon.awssdk.checksums.SdkChecksum;

/** Computes the checksum of a multipart object from the stored parts, and compares it with the client's. */
final class MultipartChecksum {
    private final FlexChecksum algorithm;
    private final boolean isFull;
    private final Optional<String> expected;
    private final SdkChecksum checksum;

    private MultipartChecksum(FlexChecksum algorithm, boolean isFull, S3Request request) {
        this.algorithm = algorithm;
        this.isFull = isFull || algorithm == FlexChecksum.CRC64NVME;  // S3 has no composite CRC-64
        this.expected = request.header(algorithm.header());
        this.checksum = algorithm.newChecksum();
    }

    /** Returns the checksum that the client chose at the start, or else the one that it sends for the completion. */
    static Optional<MultipartChecksum> of(Multipart.Settings settings, S3Request request) {
        Optional<FlexChecksum> chosen = settings.checksumAlgorithm().map(FlexChecksum::valueOf);
        List<FlexChecksum> all = Stream.of(FlexChecksum.values())
                .filter(one -> chosen.equals(Optional.of(one)) || request.header(one.header()).isPresent()).toList();
        if (all.size() > 1) {
            throw new S3ProxyException(S3ErrorCode.INVALID_REQUEST, "An upload has only one checksum algorithm.");
        }
        return all.stream().findFirst().map(algorithm -> {
            boolean isFull = chosen.isPresent() ? settings.isFullChecksum()
                    : !request.header(algorithm.header()).orElseThrow().contains("-");
            return new MultipartChecksum(algorithm, isFull, request);
        });
    }

    static String text(SdkChecksum checksum) {
        return Base64.getEncoder().encodeToString(checksum.getChecksumBytes());
    }

    /** Adds the next bytes of the object. */
    void update(byte[] block) {
        if (isFull) {
            checksum.update(block);
        }
    }

    /** Returns the checksum by the name of its algorithm. Throws BadDigest if the client expects another. */
    Map<String, String> finish(List<Multipart.Part> parts) {
        if (!isFull) {
            parts.forEach(part ->
                    checksum.update(algorithm.decodeValue(part.checksum().getOrDefault(algorithm.name(), ""))));
        }
        String digest = text(checksum);
        String value = isFull ? digest : digest + "-" + parts.size();
        if (expected.filter(sent -> !sent.equals(value) && !sent.equals(digest)).isPresent()) {
            throw new S3ProxyException(S3ErrorCode.BAD_DIGEST, "The object's " + algorithm + " is " + value + ".");
        }
        return Map.of(algorithm.name(), value);
    }
}
