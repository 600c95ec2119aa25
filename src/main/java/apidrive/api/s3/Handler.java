package apidrive.api.s3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import javax.xml.stream.XMLOutputFactory;

import apidrive.api.s3.request.S3Request;
import apidrive.http.LargeBodies;
import jakarta.servlet.http.HttpServletRequest;
import org.gaul.s3proxy.AccessGrant;
import org.gaul.s3proxy.S3ProxyHandler;
import org.gaul.s3proxy.auth.AuthenticationType;
import org.gaul.s3proxy.blobstore.BlobStore;

/** Runs S3Proxy's handler on authenticated requests, each with its own store. Thread-safe. */
final class Handler {
    static final int MAX_XML_BYTES = 3 << 20;  // enough for 10,000 parts with SHA-256 checksums

    /** S3Proxy does not pass the request when it asks for the store, and a handler per request is too slow. */
    private final ThreadLocal<BlobStore> current = new ThreadLocal<>();
    /** Authentication, virtual hosts, chunks and CORS are switched off. */
    private final S3ProxyHandler s3Proxy;
    private final LargeBodies bodies;

    /** The constructor of S3Proxy's handler needs a store, but the handler never uses it. */
    Handler(LargeBodies bodies) {
        this.bodies = bodies;
        BlobStore unused = (BlobStore) Proxy.newProxyInstance(BlobStore.class.getClassLoader(),
                new Class<?>[] {BlobStore.class}, (store, method, arguments) -> {
                    throw new IllegalStateException("S3Proxy used its default store");
                });
        s3Proxy = new S3ProxyHandler(unused, AuthenticationType.NONE, null, null, null, Long.MAX_VALUE, MAX_XML_BYTES,
                0, true, null, null, 0);
        s3Proxy.setBlobStoreLocator((identity, bucket, key) -> AccessGrant.anonymous(current.get()));
        writeXmlUnchecked(s3Proxy);
    }

    /**
     * S3Proxy finds Woodstox, which fails on a key with a control character, and has no setting for another writer.
     * That of the JDK writes every character, and {@link HandlerResponse} then escapes them.
     */
    private static void writeXmlUnchecked(S3ProxyHandler s3Proxy) {
        try {
            Field factory = S3ProxyHandler.class.getDeclaredField("xmlOutputFactory");
            factory.setAccessible(true);
            factory.set(s3Proxy, XMLOutputFactory.newDefaultFactory());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of S3Proxy writes XML in another way", e);
        }
    }

    void handle(HttpServletRequest http, S3Request request, BlobStore store, HandlerResponse response)
            throws IOException {
        // An XML parser may stop before the end of the body, where the digests are checked.
        boolean isStreamed = request.isUpload() && request.body().length().orElse(-1) != 0;
        HandlerRequest translated = new HandlerRequest(http, request);
        current.set(store);
        try {
            if (isStreamed) {
                s3Proxy.doHandle(translated, translated, response, request.body(), null);
            } else {
                bodies.read(request.body(), MAX_XML_BYTES, body -> {
                    Xml.requireFewNames(body);
                    s3Proxy.doHandle(translated, translated, response, new ByteArrayInputStream(body), null);
                    return null;
                });
            }
        } finally {
            current.remove();
        }
        if (request.isUpload()) {
            request.body().checksum().ifPresent(sent -> response.setHeader(sent.algorithm().header(), sent.value()));
        }
    }
}
