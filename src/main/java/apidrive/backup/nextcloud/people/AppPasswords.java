package apidrive.backup.nextcloud.people;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.backup.nextcloud.source.Report;
import apidrive.directory.people.imported.ImportedDevices;
import apidrive.directory.people.imported.ImportedDevices.Device;

/** Reads the app passwords of a Nextcloud. */
final class AppPasswords {
    private static final int PERMANENT = 1;  // 0 is the session of a browser
    private static final int WIPE = 2;
    private static final String SELECT = """
            SELECT uid, name, token, type, last_activity, expires, scope, password_invalid FROM oc_authtoken
             WHERE type IN (?, ?) ORDER BY last_activity DESC, id""";
    private static final Report.Reason UNUSABLE = new Report.Reason("These app passwords do not arrive.",
            "Connect the devices again if they need the files.");

    private AppPasswords() {
    }

    /** Returns the devices of these people that can reach their files now, by uid. */
    static Map<String, List<Device>> read(Nextcloud nextcloud, Set<String> uids, Report report) {
        Map<String, List<Device>> devices = new HashMap<>();
        uids.forEach(uid -> devices.put(uid, new ArrayList<>()));
        nextcloud.each(SELECT, row -> {
            String uid = row.getString("uid");
            String name = User.label(row.getString("name"), "Nextcloud");
            Optional<String> obstacle = obstacle(row, devices.get(uid));
            if (obstacle.isPresent()) {
                report.add(UNUSABLE, uid + ": " + name + ", which " + obstacle.get());
            } else {
                devices.get(uid).add(new Device(name, row.getString("token"), time(row, "last_activity"),
                        time(row, "expires")));
                report.count("devices", 1);
            }
        }, PERMANENT, WIPE);
        return devices;
    }

    /** {@code earlier} has the person's devices so far, and is null if there is no such person. */
    private static Optional<String> obstacle(ResultSet row, List<Device> earlier) throws SQLException {
        if (earlier == null) {
            return Optional.of("belongs to no account");
        } else if (row.getInt("type") == WIPE) {
            return Optional.of("was asked to erase its files; the drive does not ask it again");
        } else if (row.getBoolean("password_invalid") || !Device.isHash(row.getString("token"))) {
            return Optional.of("Nextcloud refuses");
        } else if (time(row, "expires").filter(Instant.now()::isAfter).isPresent()) {
            return Optional.of("has expired");
        } else if (!reachesFiles(row.getString("scope"))) {
            return Optional.of("has no access to files");
        }
        return Optional.of("is one of too many").filter(_ -> earlier.size() == ImportedDevices.MAX);
    }

    /** The scope is a JSON object. An empty one allows everything. */
    private static boolean reachesFiles(String scope) {
        return scope == null || scope.matches("|null|\\[]|\\{}|\\{.*\"filesystem\" *: *true.*");
    }

    private static Optional<Instant> time(ResultSet row, String column) throws SQLException {
        return Optional.of(row.getLong(column)).filter(seconds -> seconds > 0).map(Instant::ofEpochSecond);
    }
}
