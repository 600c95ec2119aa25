package apidrive.legacy.hifadhi;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.common.config.PublicAccess;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.protocols.legacy.HifadhiSpace;
import apidrive.http.RequestPath;
import apidrive.http.auth.Authenticator;
import apidrive.http.form.Form;
import apidrive.http.limit.ClientAddresses;
import jakarta.servlet.http.HttpServletRequest;

/** A request to an instance. Methods throw MALFORMED. Not thread-safe. */
final class HifadhiRequest {
    /** Four UUIDs. The secrets of other links do not match, so this protocol cannot bypass their passwords. */
    private static final Pattern SIGNATURE = Pattern.compile("[0-9a-f-]{144}");
    private static final long MAX_NUMBER = 99_999_999_999L;  // as seconds, about 3,000 years

    private final HttpServletRequest http;
    private final String path;
    private final String instance;
    private final Authenticator authenticator;
    private Form form;

    /** {@code path} lacks the optional prefix {@code /hifadhi}; {@code ownName} is this node's instance. */
    HifadhiRequest(HttpServletRequest http, String path, String ownName, Authenticator authenticator) {
        this.http = http;
        this.path = path;
        this.instance = ownName;
        this.authenticator = authenticator;
    }

    HttpServletRequest http() {
        return http;
    }

    /** The instance of the node that the client called. */
    String instance() {
        return instance;
    }

    /** The host, port and path prefix by which the client called the instance. */
    String address() {
        String whole = RequestPath.of(http);
        return http.getHeader("Host") + http.getContextPath() + whole.substring(0, whole.length() - path.length());
    }

    /** The IP address of the client, without a prefix length. */
    String clientIp() {
        return authenticator.client(http).split("/")[0];
    }

    /** The caller that has all rights in Hifadhi's space. */
    Caller owner() {
        return HifadhiSpace.owner(authenticator.client(http));
    }

    /** The client with the rights of its account, its address and its signature. */
    Caller reader() {
        return signed(authenticator.caller(http, Optional.empty()));
    }

    /** The client on whose behalf another instance sent this request. Use it only after checking the key. */
    Caller remoteReader() {
        List<String> subjects = new ArrayList<>();
        header(ShardClient.CLIENT).flatMap(ClientAddresses::canonical).map(Subjects::address).ifPresent(subjects::add);
        if (isOpenToPublic()) {
            subjects.add(Subjects.EVERYBODY);
        }
        return signed(new Caller(Subjects.EVERYBODY, authenticator.client(http), false, Optional.empty(),
                Optional.empty(), subjects));
    }

    /** Whether clients may read public files without signing in. */
    boolean isOpenToPublic() {
        return authenticator.publicAccess().includes(PublicAccess.READ);
    }

    /** Whether this client may read public files. */
    boolean mayReadPublic() {
        return isOpenToPublic() || authenticator.find(http).filter(one -> !one.limit().isLimited()).isPresent();
    }

    /** Whether another instance has passed this request on. It is not passed on again, which prevents loops. */
    boolean isRelayed() {
        return header(ShardClient.RELAYED).isPresent();
    }

    /** The file at the end of the path. */
    QueryString fileInPath() {
        return QueryString.parse(path.substring(path.lastIndexOf('/') + 1));
    }

    QueryString fileInForm() {
        return QueryString.parse(field("query_string"));
    }

    Optional<String> signature() {
        return query("signature").filter(SIGNATURE.asMatchPredicate());
    }

    Optional<String> header(String name) {
        return Optional.ofNullable(http.getHeader(name));
    }

    Optional<String> query(String name) {
        return Form.query(http).text(name);
    }

    Form form() {
        if (form == null) {
            form = Form.read(http);
        }
        return form;
    }

    /** Returns a required field of the body. */
    String field(String name) {
        return form().text(name).orElseThrow(() -> MALFORMED.because("Missing parameter " + name));
    }

    boolean isTrue(String field) {
        return form().text(field).filter("true"::equalsIgnoreCase).isPresent();
    }

    /** Reads a whole number; a negative one counts as 0. */
    static long number(String name, String text) {
        try {
            return Math.clamp(Long.parseLong(text.strip()), 0, MAX_NUMBER);
        } catch (NumberFormatException _) {
            throw MALFORMED.because("Value " + name + " is not a whole number");
        }
    }

    private Caller signed(Caller caller) {
        return signature().map(signature -> HifadhiSpace.withSignature(caller, signature)).orElse(caller);
    }
}
