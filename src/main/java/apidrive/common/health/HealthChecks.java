package apidrive.common.health;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The checks of one node. */
public final class HealthChecks {
    private final Map<String, Supplier<Check>> checks = new ConcurrentHashMap<>();

    /** Adds a check that reads only memory, and runs whenever the health is asked for. */
    public void add(String name, Supplier<Check> check) {
        checks.put(name, check);
    }

    /** Adds a check that asks a database, and so runs in the background. */
    public void poll(String name, Supplier<Check> check) {
        checks.put(name, check);
    }

    /** Runs one check now. */
    public Check run(String name) {
        return checks.get(name).get();
    }
}
