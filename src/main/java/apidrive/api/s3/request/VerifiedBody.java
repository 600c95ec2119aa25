package apidrive.api.s3.request;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import apidrive.api.s3.format.ChecksumAlgorithm;
import apidrive.api.s3.format.S3Error;
import apidrive.common.wire.Digest;
import apidrive.common.wire.HashingStream;
import com.google.common.collect.Maps;

/**
 * The body of a request, checked against its declared length, digests and signatures while it is read. If a check
 * fails, reading throws an unchecked exception (before the last bytes, if the length is known). Not thread-safe.
 */
public final class VerifiedBody extends HashingStream {
    private static final Pattern CHUNKED =
            Pattern.compile("STREAMING-(UNSIGNED|AWS4-HMAC-SHA256)-PAYLOAD(-TRAILER)?");
    private static final Pattern MD5 = Pattern.compile("[A-Za-z0-9+/]{22}==");
    private static final Pattern LENGTH = Pattern.compile("\\d{1,18}");

    private record Check(String header, String algorithm, Supplier<byte[]> expected, S3Error error) {
    }

    private final InputStream in;
    private final OptionalLong length;
    private final List<Check> checks = new ArrayList<>();
    private final Map<String, Supplier<String>> checksum = new HashMap<>();
    private boolean isVerified;
    private RuntimeException failure;

    private VerifiedBody(InputStream in, String length) {
        super(in);
        if (length != null && !LENGTH.matcher(length).matches()) {
            throw MALFORMED.because("the length of the body is not a number");
        }
        this.in = in;
        this.length = length == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(length));
    }

    /** Returns the body that {@code headers} describe. Reads nothing yet. */
    public static VerifiedBody of(InputStream in, Map<String, String> headers, Optional<SignatureV4> signatures) {
        String payload = headers.getOrDefault(SignatureV4.PAYLOAD_HEADER, SignatureV4.UNSIGNED_PAYLOAD);
        VerifiedBody body = CHUNKED.matcher(payload).matches() ? chunked(in, headers, payload, signatures)
                : plain(in, headers, payload);
        Optional.ofNullable(headers.get("content-md5")).ifPresent(body::expectMd5);
        for (ChecksumAlgorithm algorithm : ChecksumAlgorithm.values()) {
            if (headers.containsKey(algorithm.header())) {
                body.expectChecksum(algorithm, () -> headers.get(algorithm.header()));
            }
        }
        return body;
    }

    /** Returns the number of decoded bytes; empty if the client did not declare it. */
    public OptionalLong length() {
        return length;
    }

    /** Returns the checksum that the client sent, by the name of its algorithm; empty until the body is verified. */
    public Map<String, String> checksum() {
        return isVerified ? Map.copyOf(Maps.transformValues(checksum, Supplier::get)) : Map.of();
    }

    @Override
    protected int readSome(byte[] into, int offset, int max) throws IOException {
        if (failure != null) {
            throw failure;
        }
        try {
            return isVerified ? -1 : readAndCheck(into, offset, max);
        } catch (RuntimeException e) {
            failure = e;
            throw e;
        }
    }

    private int readAndCheck(byte[] into, int offset, int max) throws IOException {
        int count = super.readSome(into, offset, max);
        if (count < 0 || hasher().bytes() >= length.orElse(Long.MAX_VALUE)) {
            verify();
        }
        return count;
    }

    private void verify() throws IOException {
        long position = hasher().bytes();
        if (position != length.orElse(position) || in.read() >= 0) {
            throw S3Error.INCOMPLETE_BODY.because("The body does not have the declared length.");
        }
        for (Check check : checks) {
            if (!Arrays.equals(check.expected().get(), hasher().digest(check.algorithm()))) {
                throw check.error().because("The body does not match " + check.header() + ".");
            }
        }
        isVerified = true;
    }

    private static VerifiedBody plain(InputStream in, Map<String, String> headers, String payload) {
        if (headers.containsKey("x-amz-trailer") || headers.containsKey("x-amz-decoded-content-length")) {
            throw MALFORMED.because("an aws-chunked body needs a STREAMING value of " + SignatureV4.PAYLOAD_HEADER);
        }
        VerifiedBody body = new VerifiedBody(in, headers.get("content-length"));
        if (!payload.equals(SignatureV4.UNSIGNED_PAYLOAD)) {
            Digest digest = Digest.parse(payload)
                    .orElseThrow(() -> MALFORMED.because(SignatureV4.PAYLOAD_HEADER + " is not valid"));
            body.expect(SignatureV4.PAYLOAD_HEADER, ChecksumAlgorithm.SHA256.begin(), digest::bytes,
                    S3Error.CONTENT_SHA256_MISMATCH);
        }
        return body;
    }

    private static VerifiedBody chunked(InputStream in, Map<String, String> headers, String payload,
            Optional<SignatureV4> signatures) {
        boolean isSigned = payload.contains(SignatureV4.ALGORITHM);
        if (isSigned && signatures.isEmpty()) {
            throw MALFORMED.because("signed chunks need signature version 4");
        }
        Optional<ChecksumAlgorithm> trailer = Optional.ofNullable(headers.get("x-amz-trailer"))
                .map(name -> ChecksumAlgorithm.ofHeader(name)
                        .orElseThrow(() -> Features.notImplemented("The trailer " + name)));
        ChunkedBody chunks =
                new ChunkedBody(in, isSigned ? signatures : Optional.empty(), trailer.map(ChecksumAlgorithm::header));
        VerifiedBody body = new VerifiedBody(chunks, headers.get("x-amz-decoded-content-length"));
        trailer.ifPresent(algorithm -> body.expectChecksum(algorithm, chunks::trailer));
        return body;
    }

    private void expect(String header, MessageDigest digest, Supplier<byte[]> expected, S3Error error) {
        hasher().add(digest);
        checks.add(new Check(header, digest.getAlgorithm(), expected, error));
    }

    private void expectMd5(String value) {
        if (!MD5.matcher(value).matches()) {
            throw S3Error.INVALID_DIGEST.because("Content-MD5 must be 16 bytes in Base64.");
        }
        expect("Content-MD5", Digest.begin("MD5"),
                () -> Base64.getDecoder().decode(value), S3Error.BAD_DIGEST);
    }

    private void expectChecksum(ChecksumAlgorithm algorithm, Supplier<String> value) {
        if (!checksum.isEmpty()) {
            throw S3Error.INVALID_REQUEST.because("Send only one x-amz-checksum- value.");
        }
        checksum.put(algorithm.name(), value);
        expect(algorithm.header(), algorithm.begin(), () -> algorithm.decode(value.get()),
                S3Error.BAD_DIGEST);
    }
}
