package apidrive.cluster.membership.member;

import java.util.Arrays;
import java.util.Optional;

import apidrive.common.text.LowerCase;

/** The state shown to users: the observed state if a server is suspect or dead, otherwise its announced state. */
public enum ServerState {
    ACTIVE, READ_ONLY, DRAINING, SUSPECT, DEAD, LEFT;

    public static ServerState of(Member member) {
        AnnouncedState declared = member.profile().declared();
        if (declared == AnnouncedState.LEFT) {
            return LEFT;
        }
        return switch (member.observed()) {
            case SUSPECT -> SUSPECT;
            case DEAD, FORGOTTEN -> DEAD;
            case ALIVE -> of(declared);
        };
    }

    /** The state shown for a live node with this announced state. */
    public static ServerState of(AnnouncedState declared) {
        return valueOf(declared.name());
    }

    /** Reads {@link #text}; empty for any other text. */
    public static Optional<ServerState> parse(String text) {
        return Arrays.stream(values()).filter(state -> state.text().equals(text)).findFirst();
    }

    /** The matching state that an administrator can set; empty for SUSPECT and DEAD. */
    public Optional<AnnouncedState> declared() {
        return Arrays.stream(AnnouncedState.values()).filter(declared -> declared.name().equals(name())).findFirst();
    }

    /** In lower case with hyphens: {@code read-only}. */
    public String text() {
        return LowerCase.of(name()).replace('_', '-');
    }
}
