package apidrive.common.health;

import java.util.Comparator;

/** A check, what it is about, and the server that made it, as host and port. */
public record Finding(Topic topic, String server, Check check) {
    /** Orders the worst first, and causes before their consequences. */
    static final Comparator<Finding> WORST_FIRST = Comparator.comparing(Finding::result).reversed()
            .thenComparing(Finding::topic).thenComparing(Finding::server);

    public Result result() {
        return check.result();
    }
}
