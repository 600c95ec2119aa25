package apidrive.directory.people.ldap;

import java.io.IOException;
import java.time.Duration;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.naming.Context;
import javax.naming.LimitExceededException;
import javax.naming.NameNotFoundException;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.PartialResultException;
import javax.naming.directory.InvalidSearchFilterException;
import javax.naming.directory.SearchControls;
import javax.naming.directory.SearchResult;
import javax.naming.ldap.Control;
import javax.naming.ldap.LdapContext;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.PagedResultsControl;
import javax.naming.ldap.PagedResultsResponseControl;

import apidrive.common.wire.LimitedSocket;

/** One connection to an LDAP server, after a bind. Methods throw {@link LdapFailure}. Not thread-safe. */
final class LdapConnection implements AutoCloseable {
    private static final int PAGE = 200;  // entries; Active Directory allows 1,000
    private static final int MAX_ENTRIES = 200_000;  // that the pages of one search have room for
    private static final int MAX_PASSWORD = 256;  // characters, as in Active Directory
    /** Contains every character that SASLprep removes or turns into a space (RFC 4013 §2.1, RFC 4518 §2.2). */
    private static final Pattern BLANK = Pattern.compile("[\\p{C}\\p{Z}\\p{M}\\u1806\\uFFFC]*");
    /** The result codes with which servers refuse a wrong, locked or missing password (RFC 4511 §4.1.9). */
    private static final Pattern REFUSAL = Pattern.compile("\\[LDAP: error code (19|32|48|49|50|53)\\b");
    /** adminLimitExceeded, with which OpenLDAP refuses a page that is too large, without naming its limit. */
    private static final String PAGE_REFUSED = "[LDAP: error code 11 ";
    private static final Map<String, String> ENVIRONMENT = Map.of(
            Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.ldap.LdapCtxFactory",
            Context.PROVIDER_URL, "ldap://localhost",  // unused: see OpenedSocket
            Context.SECURITY_AUTHENTICATION, "simple",
            Context.REFERRAL, "ignore",
            // With smaller batches, JNDI takes a connection that breaks between two of them for the end of the list.
            Context.BATCHSIZE, "0",
            "java.naming.ldap.version", "3",
            "java.naming.ldap.derefAliases", "never",
            "java.naming.ldap.attributes.binary", "objectGUID");

    /** The server refuses the DN or the password. The message has its reason. */
    static final class Refused extends Exception {
        private Refused(String message) {
            super(message);
        }
    }

    /** A search in the subtree of {@code base}. It ends after the page that exceeds {@code limit} entries. */
    record Query(LdapName base, String filter, List<String> attributes, int limit) {
    }

    /** What all pages of a search may take together. No further page is requested after {@code time}. */
    record Budget(Duration time, long bytes) {
    }

    private final LimitedSocket socket;
    private final LdapContext context;
    /** The largest page that the server is known to allow; 0 if it allows no pages. */
    private int pageSize = PAGE;

    private LdapConnection(LimitedSocket socket, LdapContext context) {
        this.socket = socket;
        this.context = context;
    }

    /**
     * Connects and binds. Never sends a password that a server could take for an empty one: a bind without a password
     * is anonymous, and succeeds (RFC 4513 §5.1.2).
     *
     * @param timeout for each answer of the server
     */
    @SuppressWarnings("JdkObsolete")  // JNDI needs a Hashtable
    static LdapConnection open(LdapAddress address, Duration timeout, String dn, String password) throws Refused {
        if (password.length() > MAX_PASSWORD || BLANK.matcher(password).matches() || password.contains("\0")) {
            throw new Refused("the password is empty or too long");
        }
        Hashtable<String, Object> environment = new Hashtable<>(ENVIRONMENT);
        environment.put(Context.SECURITY_PRINCIPAL, dn);
        environment.put(Context.SECURITY_CREDENTIALS, password);
        LimitedSocket socket = Transport.connect(address, timeout);
        try {
            return new LdapConnection(socket, OpenedSocket.context(Transport.secure(socket, address), environment));
        } catch (NamingException e) {
            Transport.close(socket);
            if (REFUSAL.matcher(reason(e)).lookingAt()) {
                throw new Refused(reason(e));
            }
            throw failure(socket, e);
        } catch (RuntimeException e) {
            Transport.close(socket);
            throw e;
        }
    }

    /**
     * Passes on each entry, page by page (RFC 2696). Returns false if a limit has cut the list. Fails beyond the
     * budget: a server could otherwise hold the caller for hours with slow pages, or fill the heap with large ones.
     * Halves the size of a page until the server accepts it.
     */
    boolean search(Query query, Budget budget, Consumer<LdapEntry> receiver) {
        long deadline = System.nanoTime() + budget.time().toNanos();
        socket.limitTotal(budget.bytes());
        try {
            AtomicInteger count = new AtomicInteger();
            for (int size = pageSize; ; size /= 2) {
                try {
                    boolean isComplete = readPages(query, size, deadline, count, receiver);
                    pageSize = size;
                    return isComplete;
                } catch (LimitExceededException e) {
                    if (count.get() > 0 || size == 0 || !reason(e).startsWith(PAGE_REFUSED)) {
                        return false;
                    }
                }
            }
        } catch (TimeoutException e) {
            throw new LdapFailure("A search did not end within " + budget.time().toSeconds() + " s.", e);
        } catch (NameNotFoundException | PartialResultException e) {
            throw new LdapFailure("The server has no entry " + query.base() + ", or hides it from the bind DN.", e);
        } catch (InvalidSearchFilterException e) {
            throw new LdapFailure("The filter is invalid (" + reason(e) + ").", e);
        } catch (NamingException | IOException e) {
            throw failure(socket, e);
        } finally {
            socket.limitTotal(Long.MAX_VALUE);
        }
    }

    private boolean readPages(Query query, int size, long deadline, AtomicInteger count, Consumer<LdapEntry> receiver)
            throws NamingException, IOException, TimeoutException {
        byte[] cookie = null;
        for (int room = 0; room < MAX_ENTRIES && count.get() <= query.limit(); room += Math.max(size, 1)) {
            context.setRequestControls(
                    size == 0 ? null : new Control[] {new PagedResultsControl(size, cookie, Control.NONCRITICAL)});
            read(query, SearchControls.SUBTREE_SCOPE, receiver.andThen(_ -> count.incrementAndGet()));
            cookie = cookie();
            if (cookie == null) {
                return true;
            }
            if (System.nanoTime() - deadline > 0) {
                throw new TimeoutException();
            }
        }
        return false;
    }

    /** Whether the server shows the entry {@code query.base()} itself. */
    boolean exists(Query query) {
        try {
            context.setRequestControls(null);
            return read(query, SearchControls.OBJECT_SCOPE, _ -> { }) > 0;
        } catch (NameNotFoundException | PartialResultException _) {
            return false;
        } catch (NamingException e) {
            throw failure(socket, e);
        }
    }

    /** Returns the number of entries. */
    @SuppressWarnings("BanJNDI")  // the search returns no Java objects
    private int read(Query query, int scope, Consumer<LdapEntry> receiver) throws NamingException {
        SearchControls controls = new SearchControls();
        controls.setSearchScope(scope);
        controls.setReturningAttributes(query.attributes().toArray(String[]::new));
        controls.setReturningObjFlag(false);  // otherwise JNDI deserialises Java objects in entries (RFC 2713)
        socket.startRequest();
        int count = 0;
        try {
            NamingEnumeration<SearchResult> results = context.search(query.base(), query.filter(), controls);
            for (; results.hasMore(); count++) {
                receiver.accept(new LdapEntry(results.next()));
            }
        } catch (PartialResultException e) {
            // The root of every Active Directory domain refers to other partitions. Their people cannot sign in.
            if (!reason(e).startsWith("Unprocessed Continuation Reference")) {
                throw e;
            }
        }
        return count;
    }

    /** Returns null after the last page. */
    private byte[] cookie() throws NamingException {
        return Stream.ofNullable(context.getResponseControls()).flatMap(Stream::of)
                .filter(PagedResultsResponseControl.class::isInstance).map(PagedResultsResponseControl.class::cast)
                .findFirst().map(PagedResultsResponseControl::getCookie).orElse(null);
    }

    private static LdapFailure failure(LimitedSocket socket, Exception cause) {
        return new LdapFailure(socket.exceededLimit().orElse("The request failed: " + reason(cause)), cause);
    }

    private static String reason(Exception failure) {
        return Optional.ofNullable(failure.getMessage()).orElse("the connection has ended").replace("\0", "");
    }

    @Override
    public void close() {
        try {
            context.close();
        } catch (NamingException e) {
            throw failure(socket, e);
        } finally {
            Transport.close(socket);
        }
    }
}
