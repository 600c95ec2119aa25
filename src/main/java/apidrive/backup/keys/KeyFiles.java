package apidrive.backup.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.common.config.KeyFile;
import apidrive.common.config.KeyRing;
import apidrive.common.config.SecretFile;
import apidrive.directory.base.secret.Secret;

/**
 * Edits key files. An added key begins with its generation, such as {@code v2:}, so each edit can be repeated without
 * harm. No edit destroys a key: a removed one moves to a file whose name ends in its fingerprint and {@code .old}.
 */
final class KeyFiles {
    private static final Pattern GENERATION = Pattern.compile("v(\\d{1,9}):");

    private KeyFiles() {
    }

    /** Returns the fingerprint of the key with the highest generation. */
    static String newestFingerprint(Path file) throws IOException {
        return fingerprint(newest(KeyFile.read(file)));
    }

    /** Appends a new key, unless the file has one that waits to be used. */
    static void add(Path file) throws IOException {
        List<String> keys = KeyFile.read(file);
        if (!newest(keys).equals(keys.get(0))) {
            return;
        }
        if (keys.size() == KeyFile.MAX_KEYS) {
            throw new IOException(file + " has " + keys.size() + " keys; run 'apidrive keys retire' first");
        }
        write(file, Stream.concat(keys.stream(), Stream.of(successor(keys.get(0)))).toList());
    }

    /** Moves the newest key to the first line. */
    static void useNewest(Path file) throws IOException {
        List<String> keys = KeyFile.read(file);
        write(file, Stream.concat(Stream.of(newest(keys)), keys.stream()).distinct().toList());
    }

    /** Removes all keys but the newest. */
    static void retireOlder(Path file) throws IOException {
        write(file, List.of(newest(KeyFile.read(file))));
    }

    /** Replaces all keys by a new one, in one step. */
    static void replace(Path file) throws IOException {
        write(file, List.of(successor(newest(KeyFile.read(file)))));
    }

    /** Makes these keys the content of the file; without keys, removes the file. */
    static void write(Path file, List<String> keys) throws IOException {
        List<String> before = Files.exists(file) ? KeyFile.read(file) : List.of();
        if (before.equals(keys)) {
            return;
        }
        for (String old : before.stream().filter(key -> !keys.contains(key)).toList()) {
            SecretFile.create(file.resolveSibling(file.getFileName() + "." + fingerprint(old) + ".old"), List.of(old));
        }
        if (keys.isEmpty()) {
            Files.delete(file);
        } else {
            SecretFile.replace(file, keys);
        }
    }

    /** Of keys with the same generation, the first counts as the newest. */
    private static String newest(List<String> keys) {
        return keys.stream().max(Comparator.comparingInt(KeyFiles::generation)).orElseThrow();
    }

    private static String successor(String key) {
        return "v" + (generation(key) + 1) + ":" + Secret.random();
    }

    private static int generation(String key) {
        Matcher prefix = GENERATION.matcher(key);
        return prefix.lookingAt() ? Integer.parseInt(prefix.group(1)) : 1;
    }

    private static String fingerprint(String key) {
        return KeyRing.of(key.getBytes(UTF_8)).fingerprints().get(0);
    }
}
