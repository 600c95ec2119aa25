package apidrive.directory.features.news;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.features.share.Recipients;
import apidrive.directory.features.share.Share;

/** What has happened for a person in some time: at most 20 items of each kind, the newest first. */
public record News(List<Share> shares, List<Arrival> arrivals, List<Stop> stops) {
    /** The condition that a row of {@code change} is a file from the link {@code share}; it has an index. */
    static final String FROM_LINK = """
            actor = 'link ' || share.id AND actor LIKE 'link %' AND action = 'write' AND change.space = share.space""";
    /** Each {@code reader} for the account {@code team}: the person, or a group's managers, or the administrators. */
    static final String READERS_OF_TEAM = """
            unnest(CASE WHEN NOT team.is_group THEN ARRAY[team.account] ELSE COALESCE(
                (SELECT array_agg(member) FROM directory.membership JOIN directory.account ON account = member
                  WHERE group_id = team.account AND role = 'manager' AND NOT is_disabled),
                ARRAY(SELECT account FROM directory.account WHERE is_administrator)) END) AS reader""";
    /** The rows of {@code link_stop}, each with a {@code reader}. */
    static final String STOPS_WITH_READERS = """
            directory.link_stop JOIN directory.space USING (space) JOIN directory.account AS team USING (account),
            """ + READERS_OF_TEAM;
    static final int MAX_ITEMS = 20;

    private static final int MAX_SENDERS = 5;
    private static final int MAX_COUNTED = 10_000;  // files of one link; each load of the Files page counts them
    private static final String SHARES = Share.SELECT + """
            WHERE subject = ANY (ARRAY(SELECT 'account ' || group_id FROM directory.membership WHERE member = ?
                                        UNION ALL SELECT 'account ' || ?::uuid))
              AND creator IS DISTINCT FROM ? AND share.created_at > ? AND share.created_at <= ? AND state = 'active'
            ORDER BY share.created_at DESC LIMIT\s""" + MAX_ITEMS;
    /** The managers stand for a group that owns a link. */
    private static final String ARRIVALS = """
            SELECT id, files, senders, last_at FROM directory.share, LATERAL (
                   SELECT count(DISTINCT entry) AS files, max(logged_at) AS last_at,
                          (array_remove(array_agg(DISTINCT detail), NULL))[1:%d] AS senders
                     FROM (SELECT entry, logged_at, detail FROM directory.change
                            WHERE %s AND logged_at > ? AND logged_at <= ?
                            ORDER BY logged_at DESC LIMIT %d) AS newest) AS added
             WHERE creator = ANY (?::uuid || ARRAY(SELECT group_id FROM directory.membership
                                                    WHERE member = ? AND role = 'manager'))
               AND secret IS NOT NULL AND files > 0 AND directory.may_share(creator, space)
             ORDER BY last_at DESC LIMIT %d""".formatted(MAX_SENDERS, FROM_LINK, MAX_COUNTED, MAX_ITEMS);
    private static final String LINK = Share.SELECT + "WHERE id = ? AND top = '/'";
    private static final String STOPS = """
            SELECT space.name, owner_name, links, stopped_at FROM %s, LATERAL (
                   SELECT count(*) AS links FROM directory.share JOIN directory.right USING (space, entry, subject)
                    WHERE creator = owner AND space = link_stop.space AND directory.is_link(subject)
                      AND (ends_at IS NULL OR ends_at > now()) AND reader = ?) AS stopped
             WHERE stopped_at > ? AND stopped_at <= ? AND NOT directory.may_share(owner, space) AND links > 0
             ORDER BY stopped_at DESC LIMIT %d""".formatted(STOPS_WITH_READERS, MAX_ITEMS);

    /**
     * The files that have arrived through one link to a folder.
     *
     * @param files   1 to 10,000, which stands for more too
     * @param senders up to five of the names that were given
     * @param at      when the last one arrived
     */
    public record Arrival(FilePath folder, long files, List<String> senders, Instant at) {
        /** Identifies it among a person's news, from 0 up. It changes when another file arrives. */
        public int number() {
            return (at + " " + files).hashCode() & Integer.MAX_VALUE;
        }
    }

    /** The links of one person that have stopped in a space. {@code owner} is the person's display name. */
    public record Stop(String space, String owner, long links, Instant at) {
        /** Identifies it among a person's news, from 0 up. */
        public int number() {
            return (at + " " + space + " " + owner).hashCode() & Integer.MAX_VALUE;
        }
    }

    private record Added(UUID link, long files, List<String> senders, Instant at) {
    }

    /** Reads the news after {@code from}, up to and including {@code until}. The transaction must prefer indexes. */
    static News read(Connection connection, UUID person, Instant from, Instant until) throws SQLException {
        List<Arrival> arrivals = new ArrayList<>();
        for (Added added : Sql.rows(connection, ARRIVALS, row -> new Added(row.getObject(1, UUID.class),
                row.getLong(2), Sql.list(row, "senders", String.class), Instants.instant(row, 4)),
                from, until, person, person)) {
            Sql.first(connection, LINK, Share::of, added.link()).map(Share::path).filter(FilePath::isFolder)
                    .ifPresent(path -> arrivals.add(new Arrival(path, added.files(), added.senders(), added.at())));
        }
        List<Stop> stops = Sql.rows(connection, STOPS, row -> new Stop(row.getString(1), row.getString(2),
                row.getLong(3), Instants.instant(row, 4)), person, from, until);
        return new News(Sql.rows(connection, SHARES, Share::of, person, person, person, from, until), arrivals, stops);
    }

    /** Returns the display names of the spaces that these news are about, by their names. */
    Map<String, String> spaces(Connection connection) throws SQLException {
        Map<String, String> titles = new HashMap<>();
        for (String space : Stream.of(shares.stream().map(share -> share.path().space()),
                arrivals.stream().map(arrival -> arrival.folder().space()), stops.stream().map(Stop::space))
                .flatMap(names -> names).distinct().toList()) {
            titles.put(space, Recipients.displayName(connection, space));
        }
        return titles;
    }

    /** Returns these news without the items that have these numbers. */
    News without(List<Integer> numbers) {
        return new News(shares.stream().filter(item -> !numbers.contains(item.number())).toList(),
                arrivals.stream().filter(item -> !numbers.contains(item.number())).toList(),
                stops.stream().filter(item -> !numbers.contains(item.number())).toList());
    }

    boolean isEmpty() {
        return shares.isEmpty() && arrivals.isEmpty() && stops.isEmpty();
    }
}
