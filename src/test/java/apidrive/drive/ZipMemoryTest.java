package apidrive.drive;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.TOO_LARGE;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ZipMemoryTest {
    private final ZipMemory memory = new ZipMemory(100);

    @Test
    void an_address_leaves_half_of_the_memory_to_others() {
        memory.acquire("a", 0, 50);

        assertThatThrownBy(() -> memory.acquire("a", 0, 1)).matches(BUSY::matches);
        memory.acquire("b", 0, 25);
        memory.acquire("c", 0, 12);
    }

    @Test
    void an_archive_may_use_half_after_the_others_have_ended() {
        memory.acquire("a", 0, 50);
        memory.release("a", 50);

        memory.acquire("a", 0, 50);
        assertThatThrownBy(() -> memory.acquire("a", 50, 1)).matches(TOO_LARGE::matches);
    }
}
