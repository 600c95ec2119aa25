package apidrive.backup.nextcloud.sharing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import apidrive.backup.nextcloud.people.People;
import apidrive.backup.nextcloud.source.CachedFile;
import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.backup.nextcloud.source.Report;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.features.share.Presentation;
import apidrive.directory.people.sharing.ImportedItem.Kind;

/** Reads the shares and links, adds their items, and tells the trees who has which share where. */
final class ShareReader {
    private static final String LIMITS = "SELECT id, \"limit\" - downloads FROM oc_shares_limits";

    private final People people;
    private final Set<String> disabled;
    private final TeamFolders teams;
    private final Locations locations;
    private final Report report;
    private final Instant now = Instant.now();
    /** By the token of the link. */
    private final Map<String, Long> downloadsLeft = new HashMap<>();
    /** The members of the groups that may not have links. */
    private final Set<String> withoutLinks = new HashSet<>();
    private final Nextcloud nextcloud;
    private final boolean allowsShares;
    private final boolean allowsLinks;
    private final boolean allowsUploads;
    private final boolean hidesDisabled;

    /** A share that arrives, with the bits that it can have. */
    private record Arriving(ShareRow row, Location file, int bits, String label) {
        Instant end() {
            return row.end().orElse(Instant.MAX);
        }
    }

    ShareReader(Nextcloud nextcloud, People people, Set<String> disabled, TeamFolders teams, Locations locations,
            Report report) {
        this.nextcloud = nextcloud;
        this.people = people;
        this.disabled = disabled;
        this.teams = teams;
        this.locations = locations;
        this.report = report;
        allowsShares = isOn("core", "shareapi_enabled", true);
        allowsLinks = isOn("core", "shareapi_allow_links", true);
        allowsUploads = isOn("core", "shareapi_allow_public_upload", true);
        hidesDisabled = isOn("files_sharing", "hide_disabled_user_shares", false);
        nextcloud.appSetting("core", "shareapi_allow_links_exclude_groups").filter(json -> json.startsWith("["))
                .flatMap(json -> Format.JSON.readDocument(("{\"gids\":" + json + "}").getBytes(UTF_8)).get("gids"))
                .ifPresent(gids -> ((List<?>) gids).forEach(gid ->
                        withoutLinks.addAll(people.groups().getOrDefault(String.valueOf(gid), Set.of()))));
        if (nextcloud.hasTable("oc_shares_limits") && isOn("files_downloadlimit", "enabled", true)) {
            nextcloud.each(LIMITS, row -> downloadsLeft.put(row.getString(1), row.getLong(2)));
        }
    }

    void read(Trees trees, Items items) {
        List<ShareRow> rows = ShareRow.all(nextcloud);
        Map<Long, CachedFile> files = CachedFile.byId(nextcloud, rows.stream().map(ShareRow::file));
        Map<String, ShareRow> ofMembers = rows.stream().filter(row -> row.type() == ShareRow.MEMBER)
                .collect(Collectors.toMap(row -> row.parent() + " " + row.with(), row -> row, (first, _) -> first));
        Map<String, List<Arriving>> byKey = new LinkedHashMap<>();
        for (ShareRow row : rows.stream().filter(row -> row.type() != ShareRow.MEMBER).toList()) {
            CachedFile file = files.get(row.file());
            String label = label(row, file);
            if (file == null || !isInForce(row, file)) {
                report.add(ShareReasons.NOT_IN_FORCE, label);
                continue;
            }
            Optional<Arriving> share = admit(row, file, label);
            share.ifPresent(one -> byKey.computeIfAbsent(row.isLink() ? "link " + row.id()
                    : row.file() + " " + row.recipient(), _ -> new ArrayList<>()).add(one));
            boolean losesPart = share.isPresent()
                    && teams.around(file).filter(folder -> folder.losesPart(row.owner(), file)).isPresent();
            if (losesPart) {
                report.add(ShareReasons.WITHOUT_PART, label);
            }
            for (String uid : recipients(row)) {
                ShareRow own = row.type() == ShareRow.GROUP ? ofMembers.getOrDefault(row.id() + " " + uid, row) : row;
                trees.add(uid, row.file(), new Trees.Received(share.map(Arriving::file), own.place(),
                        own.isAccepted() && own.bits() != 0, losesPart));
            }
        }
        byKey.forEach((key, same) -> add(items, key, same));
    }

    private boolean isInForce(ShareRow row, CachedFile file) {
        return allowsShares && !locations.isInTrash(file) && row.end().stream().allMatch(now::isBefore)
                && (!row.isLink() || isServed(row))
                && !(hidesDisabled && (disabled.contains(row.owner()) || disabled.contains(row.initiator())));
    }

    /** A link of a disabled owner arrives all the same, because the drive stops it too. */
    private boolean isServed(ShareRow link) {
        return allowsLinks && downloadsLeft.getOrDefault(link.token(), 1L) > 0 && !withoutLinks.contains(link.owner())
                && (link.initiator().equals(link.owner()) || !disabled.contains(link.initiator()));
    }

    private Optional<Arriving> admit(ShareRow row, CachedFile file, String label) {
        Optional<Location> location = locations.of(file);
        int most = teams.around(file).map(folder -> folder.leastBits(row.owner(), file)).orElse(Permissions.ALL);
        int wanted = row.isLink() && !allowsUploads ? row.bits() & ~(Permissions.ADD | Permissions.CHANGE)
                : row.bits();
        Optional<Report.Reason> obstacle = obstacle(row, location, wanted, most);
        if (obstacle.isPresent()) {
            report.add(obstacle.get(), label);
            return Optional.empty();
        }
        if ((wanted & most) != wanted) {
            report.add(ShareReasons.FEWER_RIGHTS, label);
        }
        if (row.isLink() && (disabled.contains(row.owner()) || teams.around(file)
                .filter(folder -> folder.areaOf(file).roles().get(row.owner()) != GroupRole.EDITOR).isPresent())) {
            report.add(ShareReasons.STOPPED, label);
        }
        if (!row.isLink() && Permissions.has(wanted, Permissions.SHARE)) {
            report.add(ShareReasons.NO_RESHARING, label);
        }
        return Optional.of(new Arriving(row, location.get(), wanted & most, label));
    }

    /** {@code most} has the bits that the maker of the share may give. */
    private Optional<Report.Reason> obstacle(ShareRow row, Optional<Location> file, int wanted, int most) {
        if (!row.isLink() && row.type() != ShareRow.PERSON && row.type() != ShareRow.GROUP) {
            return Optional.of(ShareReasons.OTHER_TYPE);
        }
        if (file.isEmpty() || !hasRecipient(row)) {
            return Optional.of(ShareReasons.NO_FILE);
        }
        if (row.isViewOnly() || row.hidesDownload() && !row.isLink()) {
            return Optional.of(ShareReasons.VIEW_ONLY);
        }
        if (!row.password().isEmpty() && (row.passwordExpires() || row.argon2id().isEmpty())) {
            return Optional.of(ShareReasons.PASSWORD);
        }
        boolean mayGive = Permissions.has(most, Permissions.READ | Permissions.SHARE)
                && !Permissions.rights(wanted & most, file.get().isFolder()).isEmpty();
        return mayGive ? Optional.empty() : Optional.of(ShareReasons.MAKER_MAY_NOT);
    }

    /** The drive has one share of a file for each recipient. It gets the rights of those that last longest. */
    private void add(Items items, String key, List<Arriving> same) {
        Arriving share = Collections.max(same, Comparator.comparing(Arriving::end));
        int bits = same.stream().filter(other -> other.end().equals(share.end())).mapToInt(Arriving::bits)
                .reduce(0, (some, other) -> some | other);
        same.stream().filter(other -> !Permissions.has(bits | Permissions.SHARE, other.bits()))
                .forEach(other -> report.add(ShareReasons.FEWER_RIGHTS, other.label()));
        ShareRow row = share.row();
        Location file = share.file();
        String note = printable(row.note(), Presentation.MAX_NOTE);
        if (row.note().length() > Presentation.MAX_NOTE) {
            report.add(ShareReasons.LONG_NOTE, share.label());
        }
        Document fields = new Document().with("Path", file).with("Rights", Permissions.rights(bits, file.isFolder()))
                .with("Creator", file.space().type() == Party.Type.PERSON ? file.space() : Party.person(row.owner()))
                .with("CreatedAt", row.createdAt().toString())
                .with("EndsAt", row.end().map(Instant::toString).orElse(null)).with("Note", note);
        if (row.isLink()) {
            String label = row.label().isEmpty() ? row.with() : row.label();
            fields.with("Secret", row.token()).with("MaxDownloads", downloadsLeft.get(row.token()))
                    .with("PasswordHash", row.argon2id().orElse(null)).with("HidesDownload", row.hidesDownload())
                    .with("Label", printable(label, Presentation.MAX_LABEL));
        } else {
            fields.with("Account", row.recipient());
        }
        items.add(Kind.SHARE, key, share.label(), fields);
        report.count(row.isLink() ? "links" : "shares", 1);
    }

    /** The people who can have the share in their tree. */
    private List<String> recipients(ShareRow row) {
        Set<String> uids = row.type() == ShareRow.GROUP ? people.groups().getOrDefault(row.with(), Set.of())
                : row.type() == ShareRow.PERSON ? Set.of(row.with()) : Set.of();
        return uids.stream().filter(uid -> people.uids().contains(uid) && !uid.equals(row.owner())
                && !uid.equals(row.initiator())).toList();
    }

    private boolean hasRecipient(ShareRow row) {
        return row.isLink() ? !row.token().isEmpty()
                : (row.type() == ShareRow.GROUP ? people.groups().keySet() : people.uids()).contains(row.with());
    }

    /** Has no token, because the report may be passed around. */
    private String label(ShareRow row, CachedFile file) {
        String path = Optional.ofNullable(file).flatMap(locations::of).map(Location::label)
                .orElseGet(() -> row.owner() + ": " + row.place());
        return path + (row.type() == ShareRow.LINK ? ", link " + row.id() : ", with " + row.with());
    }

    private boolean isOn(String app, String key, boolean byDefault) {
        return nextcloud.appSetting(app, key).map(Set.of("yes", "true", "1")::contains).orElse(byDefault);
    }

    private static String printable(String text, int max) {
        String clean = text.replaceAll("\\R", "\n").replaceAll("[\\p{Cc}&&[^\n\t]]", " ");
        return clean.length() <= max ? clean
                : clean.substring(0, Character.isHighSurrogate(clean.charAt(max - 1)) ? max - 1 : max);
    }
}
