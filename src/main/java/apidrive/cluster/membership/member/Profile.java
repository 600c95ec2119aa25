package apidrive.cluster.membership.member;

import static apidrive.common.problem.Problem.MALFORMED;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * The properties that a node announces.
 *
 * @param url where it answers: http or https with a host, without user, query or fragment; at most 256 bytes
 * @param zone its failure domain, at most 64 bytes; may be empty
 * @param group the group it belongs to, at most 64 bytes; may be empty
 * @param slots its capacity in chunks, 0 or more
 * @param weight its relative share of the placement, normally equal to its slots; 0 excludes it
 * @param preferred whether readers should ask it before others
 * @param declared its announced state
 * @param version of its software, at most 32 bytes
 */
public record Profile(URI url, String zone, String group, long slots, long weight, boolean preferred,
                      AnnouncedState declared, String version) {
    static final int MAX_URL_BYTES = 256;
    static final int MAX_NAME_BYTES = 64;
    static final int MAX_VERSION_BYTES = 32;
    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

    /** Throws MALFORMED for a value out of range. */
    public Profile {
        String scheme = url.getScheme();
        boolean isHttp = "http".equals(scheme) || "https".equals(scheme);
        boolean hasExtras = url.getUserInfo() != null || url.getQuery() != null || url.getFragment() != null;
        if (!isHttp || url.getHost() == null || hasExtras) {
            throw MALFORMED.because("a node's URL must be http or https with a host, not " + url);
        }
        checkText("URL", url.toASCIIString(), MAX_URL_BYTES);
        checkText("zone", zone, MAX_NAME_BYTES);
        checkText("group", group, MAX_NAME_BYTES);
        checkText("version", version, MAX_VERSION_BYTES);
        if (slots < 0 || weight < 0) {
            throw MALFORMED.because("slots and weight must not be negative");
        }
    }

    /** Returns a copy with another state. */
    public Profile withState(AnnouncedState state) {
        return new Profile(url, zone, group, slots, weight, preferred, state, version);
    }

    /** Whether the placement may assign chunks to it. */
    public boolean offersRoom() {
        return declared == AnnouncedState.ACTIVE && weight > 0;
    }

    public void pack(Packer out) {
        out.put8(declared.ordinal()).put8(preferred ? 1 : 0).putCount(slots).putCount(weight)
                .putText(url.toASCIIString()).putText(zone).putText(group).putText(version);
    }

    /** Reads the output of {@link #pack}, ignoring any fields that a later version appends. */
    static Profile unpack(Unpacker in) {
        AnnouncedState declared = in.getOneOf(AnnouncedState.values());
        boolean preferred = (in.get8() & 1) != 0;
        long slots = in.getCount();
        long weight = in.getCount();
        URI url;
        try {
            url = new URI(in.getText(MAX_URL_BYTES));
        } catch (URISyntaxException e) {
            throw MALFORMED.because("the node's URL is invalid", e);
        }
        return new Profile(url, in.getText(MAX_NAME_BYTES), in.getText(MAX_NAME_BYTES), slots, weight, preferred,
                declared, in.getText(MAX_VERSION_BYTES));
    }

    private static void checkText(String field, String text, int maxBytes) {
        if (text.getBytes(StandardCharsets.UTF_8).length > maxBytes || CONTROL.matcher(text).find()) {
            throw MALFORMED.because("a " + field + " must have at most " + maxBytes
                    + " bytes and no control character");
        }
    }
}
