package apidrive.api.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Compares listings of a tree with those of a sorted list of its keys. */
class ListingsTest {
    private static final String BUCKET = "listed";
    /** Files before, between and after subfolders; names that sort around the slash; folders that are keys. */
    private static final List<String> KEYS = Stream.of("a", "a-1", "a-2", "a/b", "a/b-1", "a/b/c", "a/b/d", "a/b0",
            "a/c", "a0", "ab", "b/", "b/a", "b/b", "c/", "d//a", "d/a", "e/f/g/h", "x", "y-1", "z").sorted().toList();

    @Shared
    private static TestNode node;
    private static TestS3 s3;

    @BeforeAll
    static void start() {
        s3 = TestS3.on(node, "lister");
        s3.client().createBucket(create -> create.bucket(BUCKET));
        KEYS.forEach(key -> s3.client().putObject(put -> put.bucket(BUCKET).key(key), RequestBody.empty()));
    }

    @AfterAll
    static void stop() {
        s3.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "a-", "a/", "a/b", "b/", "d/", "e/f", "missing"})
    void pages_have_each_key_or_its_common_prefix_once_and_in_order(String prefix) {
        for (String delimiter : List.of("", "/", "-", "/b")) {
            List<String> expected = KEYS.stream().filter(key -> key.startsWith(prefix)).map(key -> {
                int at = delimiter.isEmpty() ? -1 : key.indexOf(delimiter, prefix.length());
                return at < 0 ? key : key.substring(0, at + delimiter.length());
            }).distinct().toList();

            assertThat(list(prefix, delimiter, 2)).as("delimiter '%s'", delimiter).isEqualTo(expected);
            assertThat(list(prefix, delimiter, 100)).as("delimiter '%s'", delimiter).isEqualTo(expected);
        }
    }

    private static List<String> list(String prefix, String delimiter, int keysInPage) {
        return s3.client()
                .listObjectsV2Paginator(list -> list.bucket(BUCKET).prefix(prefix).delimiter(delimiter)
                        .maxKeys(keysInPage))
                .stream().flatMap(page -> Stream.concat(page.contents().stream().map(S3Object::key),
                        page.commonPrefixes().stream().map(CommonPrefix::prefix)).sorted()).toList();
    }
}
