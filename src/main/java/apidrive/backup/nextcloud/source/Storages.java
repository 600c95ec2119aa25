package apidrive.backup.nextcloud.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.wire.Digest;

/** Finds the homes and team folders in Nextcloud's table of files. */
public final class Storages {
    /** The folder of all team folders, in the data folder. */
    public static final String TEAM_FOLDERS = "__groupfolders";
    private static final int MAX_ID_BYTES = 64;  // Nextcloud stores the MD5 of a longer id
    /** The newest first, because a data folder that was moved has left an older storage with the same paths. */
    private static final String NOT_HOMES =
            "SELECT numeric_id FROM oc_storages WHERE id NOT LIKE 'home::%' ORDER BY numeric_id DESC";

    private Storages() {
    }

    /** Returns the numbers of the storages of these people, by uid. A person who has never signed in has none. */
    public static Map<String, Long> homes(Nextcloud nextcloud, Set<String> uids) {
        Map<String, String> byId = uids.stream().collect(Collectors.toMap(Storages::idOfHome, uid -> uid));
        Map<String, Long> homes = new HashMap<>();
        nextcloud.each("SELECT id, numeric_id FROM oc_storages", row -> {
            if (byId.containsKey(row.getString(1))) {
                homes.put(byId.get(row.getString(1)), row.getLong(2));
            }
        });
        return homes;
    }

    /**
     * Returns the top folder for a row of {@code oc_group_folders}; empty if Nextcloud has not created it yet. The row
     * names it since version 32.
     */
    public static Optional<CachedFile> teamTop(Nextcloud nextcloud, ResultSet team) throws SQLException {
        long root = Nextcloud.hasColumn(team, "root_id") ? team.getLong("root_id") : 0;
        List<String> olderPath = List.of(TEAM_FOLDERS + "/" + team.getLong("folder_id"));
        return Optional.ofNullable(CachedFile.byId(nextcloud, Stream.of(root)).get(root))
                .or(() -> nextcloud.rows(NOT_HOMES, row -> row.getLong(1)).stream()
                        .flatMap(storage -> CachedFile.byPath(nextcloud, storage, olderPath).stream()).findFirst());
    }

    private static String idOfHome(String uid) {
        byte[] id = ("home::" + uid).getBytes(UTF_8);
        return id.length <= MAX_ID_BYTES ? "home::" + uid : HexFormat.of().formatHex(Digest.begin("MD5").digest(id));
    }
}
