package apidrive.http;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

import apidrive.common.text.LowerCase;
import apidrive.common.wire.Format;
import jakarta.annotation.Priority;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.HttpHeaders;

/**
 * Chooses the format of the answer as the original API Drive does: from Accept, else the format of the request, else
 * JSON. A client that accepts none of them gets JSON rather than 406. The choice replaces the Accept header, so that
 * JAX-RS matches routes accordingly. Only the two routes of the original also answer in XML.
 */
@PreMatching
@Priority(ContentNegotiation.FIRST)
public final class ContentNegotiation implements ContainerRequestFilter {
    static final int FIRST = 0;
    private static final Pattern ORIGINAL = Pattern.compile("(?i)/api/drive/(store|retrieve)/?");
    private static final Set<String> XML_TYPES = Set.of("application/xml", "text/xml");
    private static final String CHOICE = "apidrive.format";
    private static final String OR_ANYTHING = ", */*;q=0.1";
    private static final int MAX_RANGES = 50;  // further media ranges in an Accept header are ignored
    private static final int MAX_PARAMETERS = 5;  // and so are further parameters of a range
    private static final Pattern QUALITY = Pattern.compile("[01](\\.\\d{0,3})?");

    private record Range(String type, double quality) {
    }

    @Override
    public void filter(ContainerRequestContext request) {
        String type = choose(request.getHeaderString(HttpHeaders.ACCEPT),
                request.getHeaderString(HttpHeaders.CONTENT_TYPE), false);
        request.setProperty(CHOICE, type);
        request.getHeaders().putSingle(HttpHeaders.ACCEPT, type + OR_ANYTHING);
    }

    /**
     * Chooses the format for a request that bypasses JAX-RS. Reads the Content-Type header directly, because Jetty's
     * getContentType() fails if the charset is unknown.
     */
    public static void negotiate(HttpServletRequest request) {
        request.setAttribute(CHOICE, choose(request.getHeader(HttpHeaders.ACCEPT),
                request.getHeader(HttpHeaders.CONTENT_TYPE), isOriginalRoute(request)));
    }

    /** The media type in which this request is answered. */
    public static String type(HttpServletRequest request) {
        return request.getAttribute(CHOICE) instanceof String type ? type : Format.JSON_TYPE;
    }

    /** Whether a media type, with or without parameters, is XML. */
    public static boolean isXml(String mediaType) {
        return XML_TYPES.contains(plainType(mediaType));
    }

    /** Whether the request is for {@code store} or {@code retrieve}, the routes of the original API Drive. */
    static boolean isOriginalRoute(HttpServletRequest request) {
        return ORIGINAL.matcher(RequestPath.of(request)).matches();
    }

    /** The media type to answer in: one of {@link Format}'s three, or one of XML if the route offers it. */
    private static String choose(String accept, String contentType, boolean offersXml) {
        String requestType = contentType == null ? Format.JSON_TYPE
                : supportedType(contentType, offersXml).orElse(Format.JSON_TYPE);
        for (Range range : ranges(accept == null ? "*/*" : accept)) {
            Optional<String> match = switch (range.type()) {
                case "*/*", "application/*" -> Optional.of(requestType);
                case "text/*" -> Optional.of(Format.TEXT_JSON_TYPE);
                default -> supportedType(range.type(), offersXml);
            };
            if (match.isPresent()) {
                return match.get();
            }
        }
        return requestType;
    }

    private static Optional<String> supportedType(String mediaType, boolean offersXml) {
        return Optional.of(plainType(mediaType))
                .filter(type -> Format.ofMediaType(type).isPresent() || offersXml && isXml(type));
    }

    private static String plainType(String mediaType) {
        return LowerCase.of(mediaType.split(";", 2)[0].strip());
    }

    /** Returns the media ranges (RFC 9110 §12.5.1) by descending quality, without those of quality 0. */
    private static List<Range> ranges(String accept) {
        List<Range> ranges = new ArrayList<>();
        for (String part : accept.split(",", MAX_RANGES + 1)) {
            String[] pieces = part.split(";", MAX_PARAMETERS + 2);
            double quality = 1;
            for (int i = 1; i < pieces.length; i++) {
                String parameter = LowerCase.of(pieces[i].strip());
                if (parameter.startsWith("q=")) {
                    quality = quality(parameter.substring(2));
                }
            }
            if (quality > 0 && ranges.size() < MAX_RANGES) {
                ranges.add(new Range(LowerCase.of(pieces[0].strip()), quality));
            }
        }
        ranges.sort(Comparator.comparingDouble(Range::quality).reversed());
        return ranges;
    }

    private static double quality(String text) {
        return QUALITY.matcher(text).matches() ? Double.parseDouble(text) : 1;
    }
}
