package apidrive.object.read;

import static apidrive.common.problem.Problem.CHUNK_NOT_FOUND;
import static apidrive.common.problem.Problem.CHUNK_UNAVAILABLE;
import static apidrive.common.problem.Problem.OBJECT_NOT_FOUND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.chunk.GetResult;
import apidrive.chunk.StoredChunk;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Chunk;
import org.junit.jupiter.api.Test;

/** Opens an object whose root cannot be read at first. */
class ObjectReaderTest {
    private static final Chunk ROOT = Chunk.of(new byte[] {1, 2, 3});
    private static final StoredObject OBJECT =
            new StoredObject(ROOT.digest(), ROOT.size(), ObjectDigests.of(ROOT.data()), Label.NONE);
    private static final GetResult FOUND = GetResult.found(new StoredChunk(ROOT, 3, Instant.MAX, true));
    private static final GetResult UNAVAILABLE = GetResult.refused(CHUNK_UNAVAILABLE.because("no server answers"));

    private final Deque<GetResult> results = new ArrayDeque<>();
    private final ObjectReader reader =
            new ObjectReader(_ -> Map.of(ROOT.id(), results.remove()), null, 1, Runnable::run);

    @Test
    void waits_for_the_root_of_a_public_object() {
        results.addAll(List.of(UNAVAILABLE, UNAVAILABLE, FOUND));

        assertThat(reader.open(OBJECT).object()).isEqualTo(OBJECT);
    }

    @Test
    void waits_for_the_root_of_a_private_file() {
        results.addAll(List.of(UNAVAILABLE, FOUND));

        assertThat(reader.openStored(ROOT.digest(), _ -> Optional.empty()).size()).isEqualTo(ROOT.size());
    }

    @Test
    void does_not_wait_for_a_root_that_no_server_has() {
        results.add(GetResult.refused(CHUNK_NOT_FOUND));

        assertFails(() -> reader.open(OBJECT), OBJECT_NOT_FOUND);
    }

    @Test
    void does_not_wait_for_an_id_that_may_be_of_no_object() {
        results.add(UNAVAILABLE);

        assertFails(() -> reader.open(ROOT.id()), CHUNK_UNAVAILABLE);
    }

    private static void assertFails(Runnable open, Problem problem) {
        assertThatThrownBy(open::run).isInstanceOfSatisfying(ProblemException.class,
                failure -> assertThat(failure.problem()).isEqualTo(problem));
    }
}
