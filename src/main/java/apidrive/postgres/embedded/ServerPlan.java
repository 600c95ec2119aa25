package apidrive.postgres.embedded;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How an embedded PostgreSQL runs.
 *
 * @param home     the node's folder, with the programs and the disk reserve that all its servers share
 * @param folder   the server's own folder: {@code home} for the chunks, a folder in it for the directory
 * @param exposure empty if only this machine may connect
 */
public record ServerPlan(Path home, Path folder, int connections, Optional<Exposure> exposure) {
    /** The name of the directory's folder in {@code home}. */
    static final String DIRECTORY = "directory";

    /**
     * Lets other machines connect, with TLS and a password.
     *
     * @param address     to listen on besides 127.0.0.1; {@code *} for all
     * @param ports       the first that is free is used; 0 stands for any free port
     * @param certificate in PEM (RFC 7468)
     * @param key         in PEM, unencrypted
     */
    public record Exposure(String address, List<Integer> ports, String certificate, String key) {
        /** Omits the key. */
        @Override
        public String toString() {
            return address + ":" + ports;
        }
    }

    /** Whether this server holds no chunks, and so writes little. */
    boolean isSmall() {
        return !folder.equals(home);
    }
}
