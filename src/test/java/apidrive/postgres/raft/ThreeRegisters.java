package apidrive.postgres.raft;

import java.nio.file.Path;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a group of three nodes with the value "first". Only {@link #a} votes. */
abstract class ThreeRegisters {
    RegisterGroup group;
    RegisterNode a;
    RegisterNode b;
    RegisterNode c;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        group = new RegisterGroup(folder);
        a = group.found();
        b = group.join();
        c = group.join();
        RegisterGroup.awaitText("first", a, b, c);
    }

    @AfterEach
    void stop() {
        group.close();
    }
}
