package apidrive.api.dav;

import java.io.IOException;
import java.util.List;

import jakarta.servlet.http.HttpServletRequest;
import org.w3c.dom.Element;

/**
 * One property that a PROPPATCH sets or removes (RFC 4918 §14.19).
 *
 * @param property the element that the client has sent, with the new value
 */
public record PropertyUpdate(Element property, boolean isRemoval) {
    /** Reads the updates of a body, in the order in which they apply. Throws MALFORMED and TOO_LARGE. */
    static List<PropertyUpdate> readAll(HttpServletRequest http) throws IOException {
        return new Xml().read(http, "propertyupdate").map(Xml::children).orElse(List.of()).stream()
                .filter(instruction -> Xml.is(instruction, "set") || Xml.is(instruction, "remove"))
                .flatMap(instruction -> Xml.child(instruction, "prop").map(Xml::children).orElse(List.of()).stream()
                        .map(property -> new PropertyUpdate(property, Xml.is(instruction, "remove"))))
                .toList();
    }

    /** The {@linkplain PropertyNames name} of the property. */
    public String name() {
        return PropertyNames.of(property);
    }
}
