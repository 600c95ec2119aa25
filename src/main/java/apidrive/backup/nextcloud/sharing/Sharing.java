package apidrive.backup.nextcloud.sharing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.backup.nextcloud.people.Names;
import apidrive.backup.nextcloud.people.People;
import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.backup.nextcloud.source.Report;
import apidrive.backup.nextcloud.source.Target;
import apidrive.directory.base.path.FilePath;
import com.google.common.collect.Lists;

/**
 * Who has access to what in a Nextcloud. An import calls {@link #sendTeamFolders} before it copies the files, and
 * {@link #send} afterwards. For one thread.
 */
public final class Sharing {
    private static final int PEOPLE_IN_REQUEST = 20;
    private static final String ENABLED = """
            SELECT userid, configvalue FROM oc_preferences WHERE appid = 'core' AND configkey = 'enabled'""";

    private final Target target;
    private final Report report;
    private final Items items;
    private final Trees trees;
    private final TeamFolders teams;
    private final Set<String> disabled = new HashSet<>();
    private Map<Long, String> groups;
    private Arrivals arrivals;

    /** Reads it all, and reports what will not arrive as it is. */
    public Sharing(Nextcloud nextcloud, People people, Target target, Report report) {
        this.target = target;
        this.report = report;
        nextcloud.each(ENABLED, row -> {
            if ("false".equals(row.getString(2))) {
                disabled.add(row.getString(1));
            }
        });
        items = new Items(nextcloud.instance(), target, report);
        trees = new Trees(people, items, report);
        teams = new TeamFolders(nextcloud, people, trees, items, report);
        Locations locations = new Locations(nextcloud, people, teams);
        new ShareReader(nextcloud, people, disabled, teams, locations, report).read(trees, items);
        trees.finish(nextcloud, locations);
        new Marks(nextcloud, people, locations, items, report).read();
    }

    /** The ids of the files that must not arrive. */
    public Set<Long> withheld() {
        return Collections.unmodifiableSet(teams.withheld());
    }

    /**
     * Ends what has ended or changed since an earlier run, and creates the groups for team folders and restricted
     * folders. Returns their spaces by the id of the folder that is their top.
     */
    public Map<Long, String> sendTeamFolders() throws InterruptedException {
        items.endOutdated();
        groups = Map.copyOf(items.addGroups(teams.areas()));
        return groups;
    }

    /** Adds the mounts, members, shares, favourites, tags and quotas. {@code places} finds a file by its old id. */
    public void send(Names names, LongFunction<Optional<FilePath>> places) throws InterruptedException {
        arrivals = new Arrivals(names, groups, places);
        items.addMissing(arrivals);
        compare(names);
    }

    /** Reports the people who lack something that they have in Nextcloud, or have it at another path. */
    private void compare(Names names) throws InterruptedException {
        List<String> uids = trees.shown().keySet().stream()
                .filter(uid -> !trees.shown().get(uid).isEmpty() && names.account(uid).isPresent())
                // The drive shows nothing to a disabled account, so only a refusal casts doubt on its tree.
                .filter(uid -> !disabled.contains(uid) || !items.isComplete()).toList();
        for (List<String> batch : Lists.partition(uids, PEOPLE_IN_REQUEST)) {
            String query = batch.stream().flatMap(uid -> names.account(uid).stream())
                    .map(name -> "account=" + URLEncoder.encode(name, UTF_8)).collect(Collectors.joining("&"));
            Set<List<Optional<String>>> found = target.get(Items.PATH + "/mounts?" + query)
                    .documents("Mounts").stream()
                    .map(mount -> Stream.of("Account", "Holder", "Place", "Space", "Name").map(mount::text).toList())
                    .collect(Collectors.toSet());
            for (String uid : batch) {
                trees.shown().get(uid).stream().filter(mount -> !found.contains(expected(uid, mount)))
                        .forEach(mount -> report.addOtherTree(uid, "the drive does not show " + mount.target().label()
                                + " at " + mount.place()));
            }
        }
    }

    private List<Optional<String>> expected(String uid, Trees.Shown mount) {
        Optional<FilePath> path = arrivals.path(mount.target());
        return List.of(arrivals.name(Party.person(uid)), arrivals.name(mount.holder()), Optional.of(mount.place()),
                path.map(FilePath::space), path.map(found -> found.isTop() ? "" : found.key()));
    }
}
