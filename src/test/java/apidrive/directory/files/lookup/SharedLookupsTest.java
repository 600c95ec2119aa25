package apidrive.directory.files.lookup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import apidrive.directory.RowsOnly;
import apidrive.directory.files.lookup.SharedLookups.Queued;
import org.junit.jupiter.api.Test;

class SharedLookupsTest extends RowsOnly {
    private final SharedLookups lookups = new SharedLookups(runner);

    @Test
    void each_read_of_a_statement_gets_its_own_file_and_rights() {
        put(ada, "ada/b", 2);
        put(ada, "ada/folder/a", 1);
        List<Queued> reads = List.of(new Queued(path("ada/b"), ada), new Queued(path("ada/missing"), ada),
                new Queued(path("ada/b"), bob), new Queued(path("nowhere/b"), ada),
                new Queued(path("ada/folder/a"), ada));

        lookups.lookUp(() -> reads);

        assertThat(reads).map(read -> read.state().filter(state -> state.found().isVisible())
                .flatMap(PathState::version).map(version -> version.object().size()).orElse(-1L))
                .containsExactly(2L, -1L, -1L, -1L, 1L);
    }
}
