package apidrive.directory.people.ldap;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathValidatorException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

import apidrive.common.tls.OutgoingTls;
import apidrive.common.wire.LimitedSocket;

/** Opens the TCP connection to an LDAP server, and encrypts it. Methods throw {@link LdapFailure}. */
final class Transport {
    private static final int MAX_ADDRESSES = 3;  // of one name; each can take half of the timeout
    /** Message 1: the extended request 1.3.6.1.4.1.1466.20037 (RFC 4511 §4.14.1). */
    private static final byte[] START_TLS =
            HexFormat.of().parseHex("301d02010177188016312e332e362e312e342e312e313436362e3230303337");
    private static final int MAX_RESPONSE = 4_096;  // bytes; it has a code and a line of text
    private static final int LONG_LENGTH = 0x80;
    /** Message 1: an extended response of any length, with the result code "success" (RFC 4511 §4.12). */
    private static final String SUCCESS = "02010178([0-7].|81..|82....|84........)0a0100.*";

    private Transport() {
    }

    /** Connects to the first address of the host that accepts. */
    static LimitedSocket connect(LdapAddress address, Duration timeout) {
        IOException failure = null;
        for (InetAddress ip : resolve(address)) {
            LimitedSocket socket = new LimitedSocket(timeout);
            try {
                socket.connect(new InetSocketAddress(ip, address.port()), (int) timeout.toMillis() / 2);
                socket.setTcpNoDelay(true);
                socket.startRequest();
                return socket;
            } catch (IOException e) {
                close(socket);
                failure = e;
            }
        }
        throw new LdapFailure("The host %s accepts no connection on port %d (%s). Check the port and the firewall."
                .formatted(address.host(), address.port(), failure.getMessage()), failure);
    }

    /** Returns the socket to talk through. It has TLS with a checked host name, unless the address is plain. */
    static Socket secure(LimitedSocket socket, LdapAddress address) {
        if (address.isPlain() && socket.getInetAddress().isLoopbackAddress()) {
            return socket;
        }
        try {
            if (!address.isLdaps()) {
                startTls(socket);
            }
            SSLSocket tls = (SSLSocket) context(address).getSocketFactory()
                    .createSocket(socket, address.host(), address.port(), true);
            SSLParameters parameters = tls.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("LDAPS");  // RFC 4513 §3.1.3
            tls.setSSLParameters(parameters);
            tls.startHandshake();
            return tls;
        } catch (IOException | GeneralSecurityException e) {
            throw new LdapFailure(socket.exceededLimit().orElseGet(() -> explain(e, address)), e);
        }
    }

    static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new LdapFailure("The connection could not be closed.", e);
        }
    }

    private static InetAddress[] resolve(LdapAddress address) {
        try {
            return Stream.of(InetAddress.getAllByName(address.host())).limit(MAX_ADDRESSES)
                    .toArray(InetAddress[]::new);
        } catch (UnknownHostException e) {
            throw new LdapFailure("DNS does not know the name " + address.host() + ".", e);
        }
    }

    /** Reads no byte beyond the response, so plain text that an attacker appends fails the handshake. */
    private static void startTls(Socket socket) throws IOException {
        socket.getOutputStream().write(START_TLS);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.readByte();  // the tag
        int length = in.readUnsignedByte();
        if (length >= LONG_LENGTH) {
            int digits = length - LONG_LENGTH;
            for (length = 0; digits > 0 && length <= MAX_RESPONSE; digits--) {
                length = length << Byte.SIZE | in.readUnsignedByte();
            }
        }
        if (!HexFormat.of().formatHex(in.readNBytes(Math.min(length, MAX_RESPONSE))).matches(SUCCESS)) {
            throw new LdapFailure("The server refuses StartTLS. Give it a certificate, or use ldaps://. "
                    + "Passwords are never sent to another machine without TLS.");
        }
    }

    private static SSLContext context(LdapAddress address) throws GeneralSecurityException, IOException {
        if (address.authorities().isEmpty()) {
            return OutgoingTls.newContext();
        }
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        for (Certificate authority : address.authorities()) {
            trusted.setCertificateEntry("ca" + trusted.size(), authority);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return OutgoingTls.limited(context);
    }

    /** The JDK throws a bare CertificateException for a wrong name, and a subclass for a wrong chain. */
    private static String explain(Exception failure, LdapAddress address) {
        if (hasCause(failure, CertificateExpiredException.class)) {
            return "The server's certificate has expired.";
        }
        if (failure.getCause() != null && failure.getCause().getClass() == CertificateException.class) {
            return "The server's certificate is not for " + address.host() + ". Use the name that it has.";
        }
        if (hasCause(failure, CertificateException.class)) {
            return "The server's certificate is not trusted. Enter the certificate of the CA that signed it."
                    + (hasCause(failure, CertPathValidatorException.class) ? " (" + failure.getMessage() + ")" : "");
        }
        return "TLS failed (%s). Check that port %d is for %s.".formatted(
                Objects.toString(failure.getMessage(), "the server closed the connection"), address.port(),
                address.isLdaps() ? "ldaps://, not ldap://" : "ldap://, not ldaps://");
    }

    private static boolean hasCause(Throwable failure, Class<?> type) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).anyMatch(type::isInstance);
    }
}
