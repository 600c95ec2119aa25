package apidrive.common.health;

import java.util.List;
import java.util.Optional;

/**
 * The health of the drive at one moment: the worst result of all checks on all servers.
 *
 * @param findings the worst first; a topic has one for each server that checks it
 */
public record Health(List<Finding> findings) {
    public Health {
        findings = findings.stream().sorted(Finding.WORST_FIRST).toList();
    }

    public Result result() {
        return findings.isEmpty() ? Result.UNKNOWN : findings.get(0).result();
    }

    /** Returns "healthy", "state unknown", or the worst problem in a few words. */
    public String headline() {
        return switch (result()) {
            case OK -> "healthy";
            case UNKNOWN -> "state unknown";
            case WARNING, CRITICAL -> findings.get(0).topic().problem();
        };
    }

    /** Returns the worst finding about a topic; empty if this node does not check it now. */
    public Optional<Finding> worst(Topic topic) {
        return findings.stream().filter(finding -> finding.topic() == topic).findFirst();
    }

    /** Returns the worst finding about each topic, the worst first. */
    public List<Finding> worstOfEachTopic() {
        return findings.stream().map(Finding::topic).distinct().map(this::worst).flatMap(Optional::stream).toList();
    }

    /** Returns the servers that have the same result for the topic of this finding. */
    public List<String> serversWith(Finding finding) {
        return findings.stream()
                .filter(other -> other.topic() == finding.topic() && other.result() == finding.result())
                .map(Finding::server).toList();
    }

    /** Returns OK only if every server has reported that no chunk lacks a copy. */
    public Result copies() {
        return findings.stream().filter(finding -> finding.topic() == Topic.COPIES || finding.topic() == Topic.REPORTS)
                .findFirst().map(Finding::result).orElse(Result.UNKNOWN);
    }
}
