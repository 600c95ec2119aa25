package apidrive.http.route;

import java.util.Set;

import apidrive.common.gate.RequestClass;

/** A row of {@link RouteTable}. {@code path} is one path, or ends in {@code /*} and includes all paths below it. */
public record Route(String path, Server server, Callers callers, RequestClass requestClass, Origins origins,
        Set<Flag> flags) {
    /** The code that answers. {@code NONE} answers 404. */
    public enum Server { HANDLER, JAX_RS, PAGE, PROTOCOL, NONE }

    /**
     * The clients that may call: {@code ALL}; those that the route's {@code OWN} check admits; administrators; or the
     * {@code PUBLIC}, which must sign in for all that the node's public access setting does not allow.
     */
    public enum Callers { ALL, OWN, ADMIN, PUBLIC }

    /**
     * What pages of other origins may do: nothing; read, and write if the settings list them; both; or what the
     * protocol decides by its own rules.
     */
    public enum Origins { NONE, READ, WRITE, OWN }

    /** The properties that only some routes have. */
    public enum Flag {
        /** Needs the directory, so only full nodes answer it. */
        DIRECTORY,
        /** Ignores case and a trailing slash, as the original API Drive does. */
        ANY_CASE,
        /** No cache may keep the answer. */
        NO_STORE,
        /** A POST only reads. */
        POST_READS,
        /** A POST is the administrator's sign-in, so all clients may send it. */
        POST_SIGNS_IN,
        /** Runs before its body arrives, to keep requests in order: a newer one ends the older one. */
        NO_PREFETCH,
        /** Builds its answer in memory and never changes its place, so it may run on the container's thread. */
        IN_MEMORY,
        /** Serves the calls of other nodes. */
        PEER,
        /** Admits limited credentials. Protocols, and routes that share a row with others, declare it themselves. */
        LIMITS,
        /** Admits backup tokens as well as administrators. */
        BACKUP,
        /** This protocol answers the requests that no other row covers. */
        FALLBACK
    }

    public boolean has(Flag flag) {
        return flags.contains(flag);
    }

    /** Returns the class in which a request begins. Only a POST or PUT can have a password in its body. */
    public RequestClass classOf(String method) {
        boolean hasBody = method.equals("POST") || method.equals("PUT");
        return requestClass == RequestClass.PASSWORD && !hasBody ? RequestClass.LIGHT : requestClass;
    }

    public boolean needsAdministrator(String method) {
        return callers == Callers.ADMIN && !(method.equals("POST") && has(Flag.POST_SIGNS_IN));
    }

    /** Whether the row covers a path, with or without a trailing slash. */
    boolean covers(String other) {
        boolean isTree = path.endsWith("/*");
        int end = path.length() - (isTree ? "/*".length() : 0);
        boolean endsThere = other.length() == end
                || other.startsWith("/", end) && (isTree || other.length() == end + 1);
        return endsThere && other.regionMatches(has(Flag.ANY_CASE), 0, path, 0, end);
    }
}
