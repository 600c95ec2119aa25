package apidrive.api.admin.health;

import java.util.List;

import apidrive.cluster.membership.member.Member;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.common.health.Check;
import apidrive.common.text.Phrases;
import apidrive.directory.base.connection.DirectoryState;
import apidrive.directory.dumps.RevivedPins;

/** The checks of the servers and the directory that any full node can make for the whole drive. */
public final class DriveChecks {
    private DriveChecks() {
    }

    public static Check directory(DirectoryState state) {
        return switch (state) {
            case UP -> Check.ok("The directory answers");
            case STORAGE_NODE -> Check.unknown("A storage server knows only its own health", "Ask another server.");
            default -> Check.critical("Files and accounts are unavailable", state.reason() + " " + state.advice());
        };
    }

    /** {@code copies} is the default number of copies of a chunk. */
    public static Check servers(ClusterView network, MemberTable members, int copies) {
        List<Member> away = network.unreachable().stream().sorted().flatMap(id -> members.find(id).stream()).toList();
        if (away.isEmpty()) {
            return Check.ok("No server is away");
        }
        String others = away.size() == 1 ? ""
                : ", and " + Phrases.count(away.size() - 1, "other is", "others are") + " away too";
        String risk = away.size() < copies ? ""
                : " Chunks that no other server has cannot be read until one of them comes back.";
        Member first = away.get(0);
        return Check.warning("Server " + network.name(first.id()) + " has been away for " + Phrases.span(first.since())
                + others, "Start it again. If it is lost for good, forget it." + risk);
    }

    public static Check restoredFiles(RevivedPins.Counts restored) {
        if (restored.lost() > 0) {
            return Check.critical(
                    count(restored.lost(), "restored file lacks its bytes", "restored files lack their bytes"),
                    "No server that answers has them. Start the servers that are away; 'apidrive fsck' names the "
                    + "files.");
        }
        return restored.unchecked() == 0 ? Check.ok("No restored file waits for its check") : Check.unknown(
                count(restored.unchecked(), "restored file", "restored files") + " may lack copies",
                "The servers are checking them, and make the missing copies. Keep all servers running.");
    }

    private static String count(long restored, String one, String many) {
        return (restored == RevivedPins.MAX_COUNT ? "At least " : "") + Phrases.count(restored, one, many);
    }
}
