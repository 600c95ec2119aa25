package apidrive.common.name;

import java.io.File;
import java.nio.file.Path;

/** The home folder of the user who runs this process. */
public final class UserHome {
    private UserHome() {
    }

    /** Returns {@code $HOME} if it is an absolute path, as a shell does. Java itself only asks the user database. */
    public static Path path() {
        String home = System.getProperty("HOME", System.getenv("HOME"));  // as for all variables of the client
        return Path.of(home != null && new File(home).isAbsolute() ? home : System.getProperty("user.home"));
    }
}
