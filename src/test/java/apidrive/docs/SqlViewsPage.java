package apidrive.docs;

import java.util.List;

import apidrive.testing.TestDatabase;

/** Generates the page SQL views from the comments in migrated databases. */
final class SqlViewsPage {
    private static final String EXAMPLE = """
            SELECT space, path, pg_size_pretty(size)
            FROM apidrive_view.files
            ORDER BY size DESC LIMIT 10;""";
    private static final String INTRODUCTION = """
            # SQL views

            To list or count what a drive stores, query the views in the schema `apidrive_view`. This finds the ten
            largest files:

            ```sql
            %s
            ```

            You can rely on these views: they keep their columns, and new columns come at the end.
            [Ask the drive in SQL](../operate/sql.md) shows how to connect, and has more queries.

            Names and accounts are in the database of the directory. The bytes of files are in the database of each
            server (a node), as chunks of up to 64 KiB. A single server with your own PostgreSQL has both sets of views
            in one database.

            This page is generated from the databases' comments, which psql shows with `\\d+ apidrive_view.files`.
            """;
    private static final String VIEWS = """
            SELECT viewname FROM pg_views WHERE schemaname = 'apidrive_view' ORDER BY viewname COLLATE "C"
            """;
    private static final String VIEW_COMMENT = "SELECT obj_description(CAST(? AS regclass), 'pg_class')";
    private static final String COLUMNS = """
            SELECT concat_ws(E'\\t', attname, format_type(atttypid, NULL), col_description(attrelid, attnum))
            FROM pg_attribute
            WHERE attrelid = CAST(? AS regclass) AND attnum > 0
            ORDER BY attnum""";

    private SqlViewsPage() {
    }

    static String generate() {
        try (TestDatabase directory = TestDatabase.forDirectory(); TestDatabase both = TestDatabase.migrated()) {
            directory.texts(EXAMPLE);  // throws if the example is wrong
            List<String> ofDirectory = directory.texts(VIEWS);
            Markdown page = new Markdown().add(INTRODUCTION.formatted(EXAMPLE));
            addViews(page.add("## In the database of the directory"), directory, ofDirectory);
            addViews(page.add("## In the database of each server"), both,
                    both.texts(VIEWS).stream().filter(view -> !ofDirectory.contains(view)).toList());
            return page.toString();
        }
    }

    private static void addViews(Markdown page, TestDatabase database, List<String> views) {
        for (String view : views) {
            String name = "apidrive_view." + view;
            page.add("### " + view).paragraph(Markdown.sentence(database.texts(VIEW_COMMENT, name).get(0)))
                    .table("Column | Meaning", database.texts(COLUMNS, name).stream().map(SqlViewsPage::row).toList());
        }
    }

    private static String row(String column) {
        String[] fields = column.replace("timestamp with time zone", "timestamptz").split("\t");
        return "`" + fields[0] + "` " + Markdown.escape(fields[1]) + " | " + Markdown.escape(fields[2]);
    }
}
