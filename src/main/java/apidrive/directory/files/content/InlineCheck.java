package apidrive.directory.files.content;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.fsck.Check;
import apidrive.common.fsck.Finding;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/** Checks that the bytes of inline contents match their hashes. PostgreSQL hashes them, so they are not sent. */
public record InlineCheck(Database directory) implements Check {
    private static final int PAGE = 1_000;  // contents, inline or not
    /** A content that two spaces share has two rows, which must be on one page. */
    private static final String AFTER = """
            SELECT content, bool_or(inline IS NOT NULL), bool_or(sha256(inline) <> root)
              FROM directory.content WHERE content > ? GROUP BY content ORDER BY content LIMIT ?""";

    private record Row(UUID content, boolean isInline, boolean isDamaged) {
    }

    @Override
    public Page check(String after) {
        UUID start = parse(after);
        List<Row> rows = directory.inTransactionByIndex(connection -> Sql.rows(connection, AFTER,
                row -> new Row(row.getObject(1, UUID.class), row.getBoolean(2), row.getBoolean(3)), start, PAGE));
        return new Page(rows.stream().filter(Row::isInline).count(),
                rows.stream().filter(Row::isDamaged).map(row -> damaged(row.content())).toList(),
                rows.size() < PAGE ? Optional.empty() : Optional.of(rows.get(PAGE - 1).content().toString()));
    }

    private Finding damaged(UUID content) {
        return new Finding(Finding.Kind.INLINE_DAMAGED, content.toString(),
                "its bytes in the directory do not match their hash", Optional.empty())
                .of(new Contents(directory).name(content));
    }

    private static UUID parse(String after) {
        try {
            return after.isEmpty() ? new UUID(0, 0) : UUID.fromString(after);
        } catch (IllegalArgumentException _) {
            throw MALFORMED.because("After must be the Next of the previous page");
        }
    }
}
