package apidrive.api.sync;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import apidrive.common.config.ProtocolName;
import apidrive.http.Answer;
import apidrive.http.RequestPath;
import apidrive.http.auth.Authenticator;
import apidrive.http.route.Protocol;
import jakarta.servlet.http.HttpServletRequest;

/** Serves the sync apps. Thread-safe. */
public final class SyncProtocol implements Protocol {
    private static final Set<String> FOLDERS = Set.of("/ocs", "/remote.php", "/index.php", "/public.php");
    private static final Pattern SHORT_LINK = Pattern.compile("/f/\\d+(oc\\w+)?");
    private static final String BELOW = "/*";
    /**
     * The desktop app refuses a listing unless its type contains "application/xml; charset=utf-8". Tomcat removes the
     * space before a charset, but not from a quoted value.
     */
    private static final String MULTISTATUS_TYPE = "application/xml; x=\"application/xml; charset=utf-8\"";

    private final Map<String, SyncRoutes.Route> routes;
    private final Authenticator authenticator;
    private final FileIds ids;

    public SyncProtocol(List<SyncRoutes> parts, Authenticator authenticator, FileIds ids) {
        this.routes = parts.stream().flatMap(part -> part.routes().entrySet().stream())
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
        this.authenticator = authenticator;
        this.ids = ids;
    }

    @Override
    public ProtocolName name() {
        return ProtocolName.SYNC;
    }

    /** A PUT of a single name is a dtfc upload. */
    @Override
    public boolean claims(String method, String path) {
        int end = path.indexOf('/', 1);
        return end < 0 ? path.equals("/status.php") && !method.equals("PUT")
                : FOLDERS.contains(path.substring(0, end)) || routes.containsKey(path)
                        || (method.equals("GET") || method.equals("HEAD")) && SHORT_LINK.matcher(path).matches();
    }

    @Override
    public Answer answer(HttpServletRequest http, String path) {
        SyncCall call = new SyncCall(http, path, authenticator);
        Answer answer;
        try {
            answer = route(call.path()).answer(call);
            ids.applyTo(answer, http);
        } catch (IOException | RuntimeException e) {
            answer = Failures.of(e, http);
        }
        if (answer.status() == 207) {
            answer.with("Content-Type", MULTISTATUS_TYPE);
        }
        return answer.header("Cache-Control").isPresent() ? answer
                : answer.with("Cache-Control", "private, no-cache, no-transform");
    }

    @Override
    public Answer refusal(RuntimeException cause, HttpServletRequest http) {
        return Failures.of(cause, http);
    }

    private SyncRoutes.Route route(String path) {
        SyncRoutes.Route exact = routes.get(path);
        return exact != null ? exact : routes.keySet().stream().filter(key -> covers(key, path))
                .max(Comparator.comparingInt(String::length)).map(routes::get)
                .orElseThrow(() -> NOT_FOUND.because("this server does not have this feature"));
    }

    private static boolean covers(String key, String path) {
        return key.endsWith(BELOW) && RequestPath.isIn(path, Set.of(key.substring(0, key.length() - BELOW.length())));
    }
}
