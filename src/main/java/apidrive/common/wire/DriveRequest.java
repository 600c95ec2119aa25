package apidrive.common.wire;

import static apidrive.common.problem.Problem.MALFORMED;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/**
 * The request body of {@code store} ({@code Data}) and {@code retrieve} ({@code Id}). The original API Drive served
 * both under one route, so each route accepts either.
 *
 * @param data      the bytes to store; null when the member is missing or null
 * @param id        the chunk to retrieve; null when the member is missing or null
 * @param alternate the id's bytes read in RFC order, for BSON clients that do not use .NET order; otherwise null
 * @param copies    how many copies to store, 1 to {@link #MAX_COPIES}; null when the member is missing or null
 * @param ack       how many of them are durable before the answer, 1 to {@link #ALL}; null when the member is missing
 *                  or null
 */
public record DriveRequest(byte[] data, ChunkId id, ChunkId alternate, Integer copies, Integer ack) {
    /** The maximum number of copies that a client can request. */
    public static final int MAX_COPIES = 8;
    /** The value of {@code ack} for {@code all}: wait for every copy. */
    public static final int ALL = MAX_COPIES;
    private static final int BASE64_GROUP = 4;  // characters for three bytes

    /**
     * Parses the member {@code Data}: base64 with padding (RFC 4648 §4). White space between the characters is
     * ignored, as in the original API Drive. Throws MALFORMED.
     */
    public static byte[] data(String text) {
        try {
            byte[] ascii = text.getBytes(StandardCharsets.ISO_8859_1);
            byte[] dense = hasSpace(ascii) ? withoutSpace(ascii) : ascii;
            if (dense.length % BASE64_GROUP != 0) {
                throw MALFORMED.because("Data is not base64: its padding is missing");
            }
            return Base64.getDecoder().decode(dense);
        } catch (IllegalArgumentException e) {
            throw MALFORMED.because("Data is not base64", e);
        }
    }

    /** Parses the member {@code Id}. Throws MALFORMED unless it is a GUID. */
    public static ChunkId id(String text) {
        return ChunkId.parse(text).orElseThrow(() -> MALFORMED.because("Id is not a GUID"));
    }

    /** Parses the member or parameter {@code Copies}. Throws MALFORMED unless it is 1 to {@link #MAX_COPIES}. */
    public static int copies(String text) {
        return parseCount("Copies", text);
    }

    /** Parses the member or parameter {@code Ack}: 1 to {@link #MAX_COPIES}, or {@code all} in any case. */
    public static int ack(String text) {
        return "all".equalsIgnoreCase(text) ? ALL : parseCount("Ack", text);
    }

    /** Whether this is a retrieve request, on either route: it has an id and no data. */
    public boolean isRetrieve() {
        return data == null && id != null;
    }

    /** The bytes to store; throws MALFORMED if there are none. */
    public byte[] requireData() {
        if (data == null) {
            throw MALFORMED.because("the member Data is missing or null");
        }
        return data;
    }

    /** The id to retrieve; throws MALFORMED if there is none. */
    public ChunkId requireId() {
        if (id == null) {
            throw MALFORMED.because("the member Id is missing or null");
        }
        return id;
    }

    /** The id read in RFC byte order, if that gives a different id. */
    public Optional<ChunkId> alternateId() {
        return Optional.ofNullable(alternate).filter(other -> !other.equals(id));
    }

    private static boolean hasSpace(byte[] ascii) {
        for (byte character : ascii) {
            if (character >= 0 && character <= ' ') {
                return true;
            }
        }
        return false;
    }

    private static byte[] withoutSpace(byte[] ascii) {
        byte[] stripped = new byte[ascii.length];
        int count = 0;
        for (byte character : ascii) {
            if (character != ' ' && character != '\t' && character != '\r' && character != '\n') {
                stripped[count++] = character;
            }
        }
        return Arrays.copyOf(stripped, count);
    }

    private static int parseCount(String name, String text) {
        if (text.length() != 1 || text.charAt(0) < '1' || text.charAt(0) > '0' + MAX_COPIES) {
            throw MALFORMED.because(name + " is not one of 1 to " + MAX_COPIES);
        }
        return text.charAt(0) - '0';
    }
}
