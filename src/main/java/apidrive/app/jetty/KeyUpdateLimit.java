package apidrive.app.jetty;

import java.nio.ByteBuffer;
import java.security.Provider;
import java.security.ProviderException;
import java.security.Security;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/**
 * Ends the decryption of a TLS record that contains many key updates (RFC 8446 §4.6.3). Java handles up to 3,276 in
 * one call, and keeps 4 MB for their answers. It has no limit or callback for them, but asks the security providers
 * for a cipher for each new key. So this provider, which offers nothing, counts these questions.
 *
 * <p>Rejected: closing the connection afterwards, when the work is done; and banning the address, which others share.
 */
@SuppressWarnings("serial")
final class KeyUpdateLimit extends Provider {
    private static final int MAX_CIPHERS = 8;  // a key update needs two, and the end of a handshake a few
    private static final ThreadLocal<AtomicInteger> CIPHERS = new ThreadLocal<>();

    static {
        Security.insertProviderAt(new KeyUpdateLimit(), 1);
    }

    private KeyUpdateLimit() {
        super("apidrive-key-update-limit", "1", "Limits the key updates in one TLS record");
    }

    /** Like {@link SSLEngine#unwrap(ByteBuffer, ByteBuffer)}, but fails for a record with many key updates. */
    static SSLEngineResult unwrap(SSLEngine engine, ByteBuffer input, ByteBuffer output) throws SSLException {
        CIPHERS.set(new AtomicInteger());
        try {
            return engine.unwrap(input, output);
        } finally {
            CIPHERS.remove();
        }
    }

    /** Java asks for each cipher in four ways, and once without a mode or padding. */
    @Override
    public Service getService(String type, String algorithm) {
        AtomicInteger ciphers = type.equals("Cipher") && !algorithm.contains("/") ? CIPHERS.get() : null;
        if (ciphers != null && ciphers.incrementAndGet() > MAX_CIPHERS) {
            throw new ProviderException("too many key updates in one TLS record");
        }
        return null;
    }
}
