package apidrive.client.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.tree.TagHasher;

/**
 * The hash by which the drive knows the bytes of a file.
 *
 * @param tag       their SHA-256, or their composite hash if an S3 client has uploaded them in parts
 * @param partSizes the bytes of each of those parts; empty for a SHA-256
 */
public record FileHash(String tag, List<Long> partSizes) {

    /** Reads {@link #text}. Any other text gives a hash that no file has. */
    public static FileHash parse(String text) {
        List<String> words = List.of(text.split(" ", -1));
        List<String> sizes = words.subList(1, words.size());
        return sizes.stream().allMatch(size -> size.matches("\\d{1,18}"))
                ? new FileHash(words.get(0), sizes.stream().map(Long::valueOf).toList())
                : new FileHash(text, List.of());
    }

    /** The tag and the sizes, separated by spaces. */
    public String text() {
        return Stream.concat(Stream.of(tag), partSizes.stream().map(String::valueOf)).collect(Collectors.joining(" "));
    }

    public boolean matches(Path local) throws IOException {
        return TagHasher.tag(local, partSizes).equals(tag);
    }
}
