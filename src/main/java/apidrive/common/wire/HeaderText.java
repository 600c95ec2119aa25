package apidrive.common.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Reads text in HTTP headers. Servers decode headers as ISO 8859-1, but most clients send UTF-8. */
public final class HeaderText {
    private HeaderText() {
    }

    /** Decodes a header's value again if its bytes are valid UTF-8; otherwise returns it unchanged. */
    public static String decode(String value) {
        try {
            return UTF_8.newDecoder().decode(StandardCharsets.ISO_8859_1.newEncoder().encode(CharBuffer.wrap(value)))
                    .toString();
        } catch (CharacterCodingException _) {
            return value;
        }
    }
}
