package apidrive.legacy.cloudstrype.files;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import apidrive.common.text.LowerCase;
import apidrive.common.wire.DriveRequest;
import apidrive.legacy.cloudstrype.InvalidField;

/**
 * How many copies a client asks for.
 *
 * @param copies     copies in total; empty for the default of the space
 * @param isMirrored whether the client asked for RAID 1, whose replicas have ids of their own
 */
record Durability(Optional<Integer> copies, boolean isMirrored) {
    private static final Pattern RAID1 = Pattern.compile("raid1(?:\\((\\d+)\\)|-(\\d+))");

    /** Reads the field {@code durability}, or else {@code replicas}. Throws MALFORMED and {@link InvalidField}. */
    static Durability of(Function<String, Optional<String>> fields) {
        return fields.apply("durability").map(text -> parse(LowerCase.of(text.strip())))
                .or(() -> fields.apply("replicas").map(text -> mirrored(text.strip())))
                .orElse(new Durability(Optional.empty(), false));
    }

    List<String> replicaIds(String chunkId) {
        return !isMirrored ? List.of(chunkId)
                : IntStream.range(0, copies.orElseThrow()).mapToObj(number -> chunkId + "-raid1-" + number).toList();
    }

    private static Durability parse(String text) {
        if (text.equals("none")) {
            return new Durability(Optional.of(1), false);
        }
        Matcher raid = RAID1.matcher(text);
        if (!raid.matches()) {
            throw new InvalidField("durability", "use none, raid1(N) or raid1-N");
        }
        return mirrored(raid.group(raid.group(1) == null ? 2 : 1));
    }

    private static Durability mirrored(String copies) {
        return new Durability(Optional.of(DriveRequest.copies(copies)), true);
    }
}
