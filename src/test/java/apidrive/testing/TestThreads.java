package apidrive.testing;

import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Shows what the threads of the nodes in this JVM are doing. */
public final class TestThreads {
    private TestThreads() {
    }

    /** Returns the threads whose stack has a class or method, such as {@code RequestBody.discard}. */
    public static List<Thread> in(String name) {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(stack -> Arrays.toString(stack.getValue()).contains(name)).map(Map.Entry::getKey).toList();
    }
}
