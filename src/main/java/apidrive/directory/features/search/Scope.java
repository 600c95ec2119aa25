package apidrive.directory.features.search;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.EntryId;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.lookup.PathLookup;

/** The places in which a caller searches. They only narrow the candidates; {@link Results} checks the rights. */
record Scope(List<Place> places) {
    private static final int MAX_SHARES = 10_000;  // the oldest, so that a flood of new ones hides none
    private static final String SPACES = """
            SELECT space, 0, name, has_text FROM directory.searchable_space WHERE 'account ' || account = ANY (?)""";
    private static final String SHARES = """
            SELECT share.space, share.entry, name, has_text AND may_read
              FROM (SELECT space, entry, may_read
                      FROM directory.share JOIN directory.right_in_force USING (space, entry, subject)
                     WHERE subject = ANY (?) AND may_see
                     ORDER BY created_at LIMIT %d) AS share
              JOIN directory.searchable_space USING (space)
             CROSS JOIN LATERAL (SELECT space, parent, key FROM directory.entry
                                  WHERE space = share.space AND entry = share.entry LIMIT 1) AS entry
              %s""".formatted(MAX_SHARES, PathLookup.WITH_PATH);
    private static final String FOLDER =
            "SELECT space, ?::bigint, name, has_text AND ? FROM directory.searchable_space WHERE space = ?";
    /** Postponed files do not count, because they may wait for days. */
    private static final String IS_INDEXING = """
            SELECT FROM unnest(?::integer[]) AS given (space) LEFT JOIN directory.text_space AS begun USING (space)
             WHERE begun.space IS NULL OR queued_up_to IS NOT NULL
                OR (SELECT true FROM directory.text_queue
                     WHERE space = given.space AND attempts >= 0 AND due_at <= now() LIMIT 1)
             LIMIT 1""";

    /** The places of one kind are one {@link Area}. Other clients decide how large the last two are. */
    enum Kind {
        SPACE, FOLDER, SHARE, PUBLIC
    }

    /** {@code hasText} if its space has a text index, and the caller may read its files. */
    record Place(Kind kind, EntryId top, String spaceName, boolean hasText) {
    }

    /** The caller's own and group spaces, and the shares that the caller has received. */
    static Scope ofCaller(Connection connection, Caller caller, boolean includesPublic) throws SQLException {
        Optional<FilePath> limit = caller.limit().path();
        if (limit.isPresent()) {
            return ofFolder(connection, PathLookup.find(connection, limit.get(), caller));
        }
        Array subjects =
                connection.createArrayOf("text", caller.withoutLimit().accountAndGroups(connection).toArray());
        List<Place> places = new ArrayList<>(Sql.rows(connection, SPACES, reader(Kind.SPACE), subjects));
        places.addAll(Sql.rows(connection, SHARES, reader(Kind.SHARE), subjects));
        if (includesPublic) {
            places.addAll(
                    ofFolder(connection, PathLookup.find(connection, FilePath.parse("public", ""), caller)).places);
        }
        return new Scope(places);
    }

    /** What a folder contains; nothing if the caller may not list it. */
    static Scope ofFolder(Connection connection, PathLookup.Found folder) throws SQLException {
        if (!folder.isVisible() || !folder.inherited().has(Right.SEE)) {
            return new Scope(List.of());
        }
        Kind ofTop = folder.path().isPublic() ? Kind.PUBLIC : Kind.SPACE;
        return new Scope(Sql.rows(connection, FOLDER, reader(folder.path().isTop() ? ofTop : Kind.FOLDER),
                folder.last(), folder.inherited().has(Right.READ), folder.space()));
    }

    /** The part of this scope whose contents can be searched. */
    Scope withText() {
        return new Scope(places.stream().filter(Place::hasText).toList());
    }

    /** The part of this scope whose size no other client decides. */
    Scope own() {
        return new Scope(places.stream().filter(place -> place.kind() == Kind.SPACE).toList());
    }

    Stream<String> spaceNames(Predicate<Kind> kinds) {
        return places.stream().filter(place -> kinds.test(place.kind())).map(Place::spaceName);
    }

    List<Area> areas() {
        Map<Kind, List<EntryId>> tops = places.stream().collect(
                Collectors.groupingBy(Place::kind, Collectors.mapping(Place::top, Collectors.toList())));
        return tops.keySet().stream().map(kind -> switch (kind) {
            case SPACE, PUBLIC -> Area.ofSpaces(tops.get(kind).stream().mapToInt(EntryId::space).toArray());
            case FOLDER, SHARE -> Area.below(tops.get(kind), kind == Kind.SHARE);
        }).toList();
    }

    TextState textState(Connection connection) throws SQLException {
        int[] spaces = withText().places.stream().mapToInt(place -> place.top().space()).distinct().toArray();
        if (spaces.length == 0) {
            return TextState.OFF;
        }
        return Sql.first(connection, IS_INDEXING, _ -> TextState.INDEXING, spaces)
                .orElse(TextState.READY);
    }

    private static Sql.Reader<Place> reader(Kind kind) {
        return row -> new Place(kind, new EntryId(row.getInt(1), row.getLong(2)), row.getString(3), row.getBoolean(4));
    }
}
