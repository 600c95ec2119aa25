package apidrive.http.connection;

import static apidrive.http.connection.TomcatInternals.call;
import static apidrive.http.connection.TomcatInternals.field;
import static apidrive.http.connection.TomcatInternals.unwrap;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.servlet.ServletResponse;

/**
 * How the Tomcat that serves a request differs from {@code ops/tomcat/server.xml}. The node only reports this, because
 * other applications may share the connector. A setting that this Tomcat or connector does not have counts as right.
 *
 * @param missingAttributes those that the request's connector needs, as they are written in {@code server.xml}
 * @param logsUrls          whether an access log records the paths of requests
 */
public record TomcatSettings(List<String> missingAttributes, boolean logsUrls) {
    private static final Pattern URL_FIELDS = Pattern.compile("^common$|^combined$|%r|%U|cs-uri");
    private static final List<Attribute> ATTRIBUTES = List.of(
            new Attribute("continueResponseTiming", "onRead", "onRead"::equalsIgnoreCase),
            new Attribute("relaxedPathChars", "[]", value -> value.contains("[") && value.contains("]")),
            new Attribute("encodedSolidusHandling", "passthrough", value -> !value.equals("reject")),
            new Attribute("encodedReverseSolidusHandling", "passthrough", "passthrough"::equals),
            Attribute.atLeast("maxHttpRequestHeaderSize", 32_768),
            Attribute.atLeast("maxHttpResponseHeaderSize", 40_960));

    private record Attribute(String name, String wanted, Predicate<String> isRight) {
        static Attribute atLeast(String name, int bytes) {
            return new Attribute(name, Integer.toString(bytes), value -> Integer.parseInt(value) >= bytes);
        }

        boolean isWrongIn(Object owner) {
            return property(owner, name).filter(isRight.negate()).isPresent();
        }
    }

    /** Reads the settings that apply to a running request; empty in another container. */
    public static Optional<TomcatSettings> of(ServletResponse response) {
        if (!TomcatInternals.isTomcat(response)) {
            return Optional.empty();
        }
        try {
            Object request = call(field(unwrap(response), "response"), "getRequest");
            return Optional.of(new TomcatSettings(missingAttributes(call(request, "getConnector")),
                    logsUrls(call(request, "getContext"))));
        } catch (ReflectiveOperationException _) {
            return Optional.empty();  // the node has logged at its start that this Tomcat is not fully supported
        }
    }

    private static List<String> missingAttributes(Object connector) throws ReflectiveOperationException {
        Object protocol = call(connector, "getProtocolHandler");
        return ATTRIBUTES.stream().filter(attribute -> attribute.isWrongIn(connector) || attribute.isWrongIn(protocol))
                .map(attribute -> attribute.name() + "=\"" + attribute.wanted() + '"').toList();
    }

    /** Searches the valves of the context, its host and its engine. */
    private static boolean logsUrls(Object container) throws ReflectiveOperationException {
        if (container == null) {
            return false;
        }
        return Stream.of((Object[]) call(call(container, "getPipeline"), "getValves"))
                .filter(valve -> property(valve, "enabled").equals(Optional.of("true")))
                .flatMap(valve -> property(valve, "pattern").stream()).anyMatch(URL_FIELDS.asPredicate())
                || logsUrls(call(container, "getParent"));
    }

    /** Returns empty if the object has no such getter. */
    private static Optional<String> property(Object owner, String name) {
        String getter = "get" + Character.toUpperCase(name.charAt(0)) + name.substring(1);
        try {
            return Optional.of(String.valueOf(call(owner, getter)));
        } catch (ReflectiveOperationException _) {
            return Optional.empty();
        }
    }
}
