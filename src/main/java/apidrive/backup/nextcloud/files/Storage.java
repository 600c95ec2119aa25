package apidrive.backup.nextcloud.files;

import static apidrive.backup.nextcloud.source.Storages.TEAM_FOLDERS;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

import apidrive.backup.nextcloud.source.CachedFile;
import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.backup.nextcloud.source.Report;
import apidrive.backup.nextcloud.source.Storages;

/**
 * Where Nextcloud keeps one home or team folder.
 *
 * @param name   the uid, or the name of the team folder
 * @param team   the number of the team folder; empty for a home
 * @param number that of the storage in the table {@code filecache}
 * @param folder on the disk; the paths in that table are relative to it
 */
record Storage(String name, Optional<Long> team, long number, Path folder, Layout layout) {
    private static final String LDAP_HOMES =
            "SELECT userid, configvalue FROM oc_preferences WHERE appid = 'user_ldap' AND configkey = 'homePath'";
    private static final Report.Reason UNKNOWN = new Report.Reason(
            "These folders do not arrive, because Nextcloud's database lists no local storage for them.",
            "If they have files that you need, run occ files:scan --all, or copy them with rclone.");

    /** The paths of the three parts of a storage. */
    record Layout(String files, String versions, String trash) {
        static final Layout HOME = new Layout("files", "files_versions", "files_trashbin");
        static final Layout TEAM = new Layout("files", "versions", "trash");

        /** Before version 32, all team folders were in the storage of the data folder itself. */
        static Layout ofOlderTeam(long team) {
            return new Layout(TEAM_FOLDERS + "/" + team, TEAM_FOLDERS + "/versions/" + team,
                    TEAM_FOLDERS + "/trash/" + team);
        }
    }

    /**
     * Returns the homes of those of these people who have ever signed in, and then the team folders. {@code unknown}
     * gets the uid of each home that is only on the disk.
     */
    static List<Storage> all(Nextcloud nextcloud, Set<String> uids, Report report, Consumer<String> unknown) {
        Map<String, Long> numbers = Storages.homes(nextcloud, uids);
        Map<String, String> homes = new HashMap<>();
        nextcloud.each(LDAP_HOMES, row -> homes.put(row.getString(1), row.getString(2)));
        List<Storage> all = new ArrayList<>();
        for (String uid : new TreeSet<>(uids)) {
            Path home = nextcloud.dataFolder().resolve(Optional.ofNullable(homes.get(uid)).orElse(uid));
            Long number = numbers.get(uid);
            if (number != null) {
                all.add(new Storage(uid, Optional.empty(), number, home, Layout.HOME));
            } else if (Files.exists(home.resolve(Layout.HOME.files()))) {
                report.add(UNKNOWN, home.toString());
                unknown.accept(uid);
            }
        }
        if (nextcloud.hasTable("oc_group_folders")) {
            nextcloud.each("SELECT * FROM oc_group_folders ORDER BY folder_id", row -> {
                Optional<CachedFile> top = Storages.teamTop(nextcloud, row);
                if (top.isPresent()) {
                    all.add(ofTeam(nextcloud, row.getLong("folder_id"), row.getString("mount_point"), top.get()));
                }
            });
        }
        return all;
    }

    private static Storage ofTeam(Nextcloud nextcloud, long team, String name, CachedFile top) {
        Layout older = Layout.ofOlderTeam(team);
        Path data = nextcloud.dataFolder();
        return top.path().equals(older.files()) ? new Storage(name, Optional.of(team), top.storage(), data, older)
                : new Storage(name, Optional.of(team), top.storage(), data.resolve(older.files()), Layout.TEAM);
    }
}
