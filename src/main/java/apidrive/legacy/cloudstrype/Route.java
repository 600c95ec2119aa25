package apidrive.legacy.cloudstrype;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

import apidrive.http.Answer;

/** Methods and a path, and the code that answers them. A route for GET also answers HEAD. */
public record Route(List<String> methods, Pattern path, boolean needsSignIn, boolean admitsLimited, Handler handler) {

    /** Answers a request. It reports failures by throwing a problem or {@link InvalidField}. */
    @FunctionalInterface
    public interface Handler {
        Answer answer(Call call) throws IOException;
    }

    /**
     * A route for clients that are signed in.
     *
     * @param methods separated by spaces, such as {@code PUT POST}
     * @param path    a regular expression for the whole decoded path, without the optional slash at its end
     */
    public static Route of(String methods, String path, Handler handler) {
        return new Route(List.of(methods.replace("GET", "GET HEAD").split(" ")),
                Pattern.compile("(?:" + path + ")/?", Pattern.DOTALL), true, false, handler);
    }

    /** A route that needs no sign-in. If the handler returns data, it must check the public access setting. */
    public static Route open(String methods, String path, Handler handler) {
        Route route = of(methods, path, handler);
        return new Route(route.methods, route.path, false, false, handler);
    }

    /** Returns these routes for limited credentials too. They must reach files only through the check of rights. */
    public static List<Route> admitLimited(List<Route> routes) {
        return routes.stream()
                .map(route -> new Route(route.methods, route.path, route.needsSignIn, true, route.handler)).toList();
    }
}
