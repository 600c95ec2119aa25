package apidrive.cluster.membership.member;

import static apidrive.common.problem.Problem.MALFORMED;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.common.wire.NodeId;

/**
 * The properties that a node announces.
 *
 * @param url where it answers: http or https with a host, without user, query or fragment; at most 256 bytes
 * @param zone its failure domain, at most 64 bytes; may be empty
 * @param group the group it belongs to, at most 64 bytes; may be empty
 * @param slots its capacity in slots of 64 KiB, 0 or more
 * @param weight its relative share of the placement, normally equal to its slots; 0 excludes it
 * @param preferred whether readers should ask it before others
 * @param declared its announced state
 * @param version of its software, at most 32 bytes
 * @param directory the id of the directory that it serves; empty for a storage node, and for a full node that has
 *                  never reached its directory
 */
public record Profile(URI url, String zone, String group, long slots, long weight, boolean preferred,
                      AnnouncedState declared, String version, Optional<NodeId> directory) {
    static final int MAX_URL_BYTES = 256;
    static final int MAX_NAME_BYTES = 64;
    static final int MAX_VERSION_BYTES = 32;
    private static final int PREFERRED = 1;
    private static final int HAS_DIRECTORY = 2;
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

    /** Creates the profile of a node that serves no directory. */
    public Profile(URI url, String zone, String group, long slots, long weight, boolean preferred,
            AnnouncedState declared, String version) {
        this(url, zone, group, slots, weight, preferred, declared, version, Optional.empty());
    }

    /** Returns a copy with another state. */
    public Profile withState(AnnouncedState state) {
        return new Profile(url, zone, group, slots, weight, preferred, state, version, directory);
    }

    /** Returns a copy with another directory. */
    public Profile withDirectory(Optional<NodeId> served) {
        return new Profile(url, zone, group, slots, weight, preferred, declared, version, served);
    }

    /** Returns {@code full} for a node that serves a directory, else {@code storage}. */
    public String role() {
        return directory.isPresent() ? "full" : "storage";
    }

    /** Whether the placement may assign chunks to it. */
    public boolean offersRoom() {
        return declared == AnnouncedState.ACTIVE && weight > 0;
    }

    public void pack(Packer out) {
        int flags = (preferred ? PREFERRED : 0) | (directory.isPresent() ? HAS_DIRECTORY : 0);
        out.put8(declared.ordinal()).put8(flags).putCount(slots).putCount(weight)
                .putText(url.toASCIIString()).putText(zone).putText(group).putText(version);
        directory.ifPresent(out::putId);
    }

    /** Reads the output of {@link #pack}, ignoring any fields that a later version appends. */
    static Profile unpack(Unpacker in) {
        AnnouncedState declared = in.getOneOf(AnnouncedState.values());
        int flags = in.get8();
        long slots = in.getCount();
        long weight = in.getCount();
        URI url;
        try {
            url = new URI(in.getText(MAX_URL_BYTES));
        } catch (URISyntaxException e) {
            throw MALFORMED.because("the node's URL is invalid", e);
        }
        return new Profile(url, in.getText(MAX_NAME_BYTES), in.getText(MAX_NAME_BYTES), slots, weight,
                (flags & PREFERRED) != 0, declared, in.getText(MAX_VERSION_BYTES),
                (flags & HAS_DIRECTORY) != 0 ? Optional.of(in.getId()) : Optional.empty());
    }

    private static void checkText(String field, String text, int maxBytes) {
        if (text.getBytes(StandardCharsets.UTF_8).length > maxBytes || CONTROL.matcher(text).find()) {
            throw MALFORMED.because("a " + field + " must have at most " + maxBytes
                    + " bytes and no control character");
        }
    }
}
