package apidrive.api.dav;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.TOO_LARGE;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import apidrive.common.xml.XmlElement;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.lock.Locks;
import apidrive.directory.files.rows.Lock;
import apidrive.directory.protocols.dav.Resource;
import apidrive.http.Answer;
import org.w3c.dom.Element;

/** LOCK and UNLOCK (RFC 4918 §9.10, §9.11). Thread-safe. */
record LockMethods(Locks locks, FileMethods files) {
    /** The XML of the property {@code supportedlock} (RFC 4918 §15.10). */
    static final String SUPPORTED = "<d:supportedlock><d:lockentry>" + kind(true) + "</d:lockentry><d:lockentry>"
            + kind(false) + "</d:lockentry></d:supportedlock>";
    static final String TOKEN_HEADER = "Lock-Token";
    private static final int MAX_OWNER_LENGTH = 1_024;
    private static final String TOKEN_SCHEME = "opaquelocktoken:";  // RFC 4918, appendix C
    private static final Pattern TOKEN = Pattern.compile("<?" + TOKEN_SCHEME
            + "(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})>?");
    private static final Pattern SECONDS = Pattern.compile("Second-([1-9]\\d{0,9})");

    /** Creates a lock, and an empty file if the path is free. A request without a body refreshes a lock. */
    Answer lock(DavRequest request) throws IOException {
        Xml xml = new Xml();
        Optional<Element> body = xml.read(request.http(), "lockinfo");
        if (body.isEmpty()) {
            return answer(200, locks.refresh(request.resource().path(), request.caller(), timeout(request)), request);
        }
        return Races.retry(request, () -> create(request, body.get(), xml));
    }

    private Answer create(DavRequest request, Element body, Xml xml) throws IOException {
        Optional<FilePath> existing = request.tree().find(request.path()).map(Resource::path);
        FilePath path = existing.orElse(request.path());
        Locks.Request wanted = requested(body, path, xml, request);
        Lock lock;
        if (existing.isPresent() || path.isFolder()) {
            lock = locks.create(wanted, request.caller(), request.condition(path));
        } else {
            request.tree().requireParent(path);
            request.condition(path).require(Optional.empty());
            lock = files.storeEmpty(request).commit(draft -> locks.createWithFile(wanted, request.caller(), draft));
        }
        return answer(existing.isPresent() ? 200 : 201, lock, request).with(TOKEN_HEADER, "<" + uri(lock) + ">");
    }

    Answer unlock(DavRequest request) {
        Optional<UUID> token = token(request.header(TOKEN_HEADER)
                .orElseThrow(() -> MALFORMED.because("the header Lock-Token is missing")));
        return token.isPresent() && locks.release(request.resource().path(), request.caller(), token.get())
                ? Answer.of(204) : Xml.answer(409, "error", "<d:lock-token-matches-request-uri/>");
    }

    /** Reads a lock token, with or without angle brackets; empty if it cannot be one of ours. */
    static Optional<UUID> token(String text) {
        return Optional.of(TOKEN.matcher(text)).filter(Matcher::matches).map(found -> UUID.fromString(found.group(1)));
    }

    /** Returns the XML of the property {@code lockdiscovery} (RFC 4918 §15.8). */
    static String discovery(List<Lock> locks, DavRequest request) {
        return locks.isEmpty() ? "<d:lockdiscovery/>" : locks.stream().map(lock -> activeLock(lock, request))
                .collect(Collectors.joining("", "<d:lockdiscovery>", "</d:lockdiscovery>"));
    }

    private static String activeLock(Lock lock, DavRequest request) {
        return "<d:activelock>" + kind(lock.isExclusive())
                + XmlElement.of("d:depth").withText(lock.isRecursive() ? "infinity" : "0").toXml()
                + owner(lock, request.caller())
                + XmlElement.of("d:timeout").withText("Second-" + lock.timeout().toSeconds()).toXml()
                + XmlElement.of("d:locktoken").add("d:href", uri(lock)).toXml()
                + XmlElement.of("d:lockroot").add("d:href", request.urls().href(lock.path())).toXml()
                + "</d:activelock>";
    }

    /** Office programs show this text. Only the creator gets back what it sent, which may name anything. */
    private static String owner(Lock lock, Caller caller) {
        String name = XmlElement.of("d:owner").withText(lock.holder().displayName()).toXml();
        if (lock.isCreatedBy(caller)) {
            return lock.owner().orElse(name);
        }
        return caller.account().isPresent() ? name : "";
    }

    private static String kind(boolean isExclusive) {
        return "<d:lockscope>" + (isExclusive ? "<d:exclusive/>" : "<d:shared/>") + "</d:lockscope>"
                + "<d:locktype><d:write/></d:locktype>";
    }

    private static Locks.Request requested(Element body, FilePath path, Xml xml, DavRequest request) {
        boolean isExclusive = has(body, "lockscope", "exclusive");
        if (!has(body, "locktype", "write") || isExclusive == has(body, "lockscope", "shared")) {
            throw MALFORMED.because("a lock must be an exclusive or a shared write lock");
        }
        Optional<String> owner = Xml.child(body, "owner").map(xml::toStored);
        if (owner.orElse("").length() > MAX_OWNER_LENGTH) {
            throw TOO_LARGE.because("the owner of a lock has at most " + MAX_OWNER_LENGTH + " characters");
        }
        return new Locks.Request(path, request.isRecursive(), isExclusive, owner, timeout(request));
    }

    private static boolean has(Element body, String child, String grandchild) {
        return Xml.child(body, child).flatMap(element -> Xml.child(element, grandchild)).isPresent();
    }

    private static Duration timeout(DavRequest request) {
        return request.header("Timeout").map(SECONDS::matcher).filter(Matcher::find)
                .map(found -> Duration.ofSeconds(Long.parseLong(found.group(1)))).orElse(Locks.MAX_TIMEOUT);
    }

    private static Answer answer(int status, Lock lock, DavRequest request) {
        return Xml.answer(status, "prop", discovery(List.of(lock), request));
    }

    private static String uri(Lock lock) {
        return TOKEN_SCHEME + lock.token();
    }
}
