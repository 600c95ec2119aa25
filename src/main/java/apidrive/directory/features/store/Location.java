package apidrive.directory.features.store;

import java.util.Arrays;
import java.util.Optional;

import apidrive.common.text.LowerCase;

/** The kinds of stores that may get the pieces of a content. */
public enum Location {
    SERVERS,
    MEMBERS,
    CLOUDS,
    /** Members and clouds. */
    EXTERNAL,
    /** The object store of the drive. */
    OBJECT_STORE;

    public boolean includes(StoreKind kind) {
        return switch (this) {
            case SERVERS -> kind == StoreKind.SERVER;
            case MEMBERS -> kind == StoreKind.MEMBER;
            case CLOUDS -> kind.isCloud();
            case EXTERNAL -> kind == StoreKind.MEMBER || kind.isCloud();
            case OBJECT_STORE -> kind == StoreKind.OBJECT_STORE;
        };
    }

    /** Names the stores in an error message. */
    public String description() {
        return switch (this) {
            case SERVERS -> "servers";
            case MEMBERS -> "desktop members";
            case CLOUDS -> "cloud stores";
            case EXTERNAL -> "desktop members or cloud stores";
            case OBJECT_STORE -> "object stores";
        };
    }

    /** The name in the API and in the database. */
    public String text() {
        return LowerCase.of(name());
    }

    /** Reads {@link #text()}; empty for any other text. */
    public static Optional<Location> parse(String text) {
        return Arrays.stream(values()).filter(location -> location.text().equals(text)).findFirst();
    }
}
