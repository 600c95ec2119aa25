package apidrive.directory.people.ldap;

import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.Hashtable;
import javax.naming.NamingException;
import javax.naming.ldap.InitialLdapContext;
import javax.naming.ldap.LdapContext;
import javax.net.SocketFactory;

/**
 * Gives JNDI one socket that is already connected and encrypted, and never a second one. So JNDI can neither follow a
 * referral, nor connect again without TLS. JNDI takes only the name of a class, which is why this one is public.
 */
public final class OpenedSocket extends SocketFactory {
    private static final ThreadLocal<Socket> NEXT = new ThreadLocal<>();

    private OpenedSocket() {
    }

    /** JNDI calls this by reflection. */
    public static SocketFactory getDefault() {
        return new OpenedSocket();
    }

    /** Opens a context on the socket, and binds. */
    static LdapContext context(Socket socket, Hashtable<String, Object> environment) throws NamingException {
        environment.put("java.naming.ldap.factory.socket", OpenedSocket.class.getName());
        Thread thread = Thread.currentThread();
        ClassLoader loader = thread.getContextClassLoader();
        thread.setContextClassLoader(OpenedSocket.class.getClassLoader());  // JNDI loads this class with it
        NEXT.set(socket);
        try {
            return new InitialLdapContext(environment, null);
        } finally {
            NEXT.remove();
            thread.setContextClassLoader(loader);
        }
    }

    @Override
    public Socket createSocket(String host, int port) throws SocketException {
        return next();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws SocketException {
        return next();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws SocketException {
        return next();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort)
            throws SocketException {
        return next();
    }

    private static Socket next() throws SocketException {
        Socket socket = NEXT.get();
        NEXT.remove();
        if (socket == null) {
            throw new SocketException("the connection has ended");
        }
        return socket;
    }
}
