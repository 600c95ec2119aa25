package apidrive.directory.features.share;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.directory.base.path.EntryId;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;

/**
 * Access that a person has granted to a file, or to a folder and everything in it.
 *
 * @param path      the current path; for an entry in the trash, its path before deletion
 * @param subject   one of {@link apidrive.directory.base.right.Subjects}
 * @param with      name of the account or group, or the address; empty for a link and for everybody. For a bucket:
 *                  {@code everybody}, {@code all accounts}, or names with commas; empty if no grant is in force
 * @param creator   the owner, who created the share or took it over; empty for an administrator's token
 * @param creatorName     display name of the creator; empty if there is none, or the account has been deleted
 * @param withDisplayName display name of the account or group, or of those that a bucket names; otherwise empty
 */
public record Share(UUID id, FilePath path, boolean isInTrash, String subject, Optional<String> with, Rights rights,
        Optional<Instant> endsAt, Optional<UUID> creator, Optional<String> creatorName, Instant createdAt,
        Optional<Link> link, EntryId entry, ShareState state, Optional<String> withDisplayName, boolean isWithGroup,
        Presentation presentation) {
    /** The query that {@link #of} reads, without its WHERE clause. */
    public static final String SELECT = """
            SELECT id, space.name, path, top = 'trash/' AS is_in_trash, subject,
                   COALESCE(receiver.name, substring(subject FROM '^address (.*?)(?:/32)?$'),
                            CASE WHEN subject = 'bucket' THEN directory.audience(share.space, share.entry) END)
                       AS receiver_name,
                   may_see, may_read, may_add, may_change, may_delete, ends_at, creator,
                   author.display_name AS creator_name, share.created_at,
                   secret, password, max_downloads, downloads, share.space, share.entry, state,
                   note, label, hides_download,
                   CASE WHEN subject = 'bucket' THEN directory.audience_display_names(share.space, share.entry)
                        ELSE receiver.display_name END AS receiver_display_name,
                   receiver.is_group, %s AS breaks_rules
              FROM directory.share JOIN directory.right USING (space, entry, subject)
              JOIN directory.space USING (space)
              LEFT JOIN directory.account AS author ON author.account = creator
              LEFT JOIN directory.account AS receiver
                ON receiver.account = substring(subject FROM '^account (.*)')::uuid
             CROSS JOIN LATERAL (
                  WITH RECURSIVE up (parent, key, path) AS (
                      SELECT share.entry, '' COLLATE "C", '' COLLATE "C"
                       UNION ALL
                      SELECT above.parent, above.key, up.key || up.path
                        FROM up, LATERAL (SELECT parent, COALESCE(trash.path, key) AS key
                                            FROM directory.entry LEFT JOIN directory.trash USING (space, entry)
                                           WHERE space = share.space AND entry = up.parent LIMIT 1) AS above)
                  SELECT key AS top, path FROM up WHERE parent IS NULL) AS place
             CROSS JOIN LATERAL (
                  SELECT CASE WHEN ends_at <= now() THEN 'ended'
                              WHEN %s THEN 'used-up'
                              WHEN top <> '/' THEN 'in-trash'
                              WHEN directory.is_link(subject) AND NOT directory.may_share(creator, share.space)
                              THEN 'stopped'
                              WHEN directory.is_link(subject) AND NOT directory.may_link(creator) THEN 'forbidden'
                              WHEN receiver.is_disabled THEN 'disabled'
                              ELSE 'active' END AS state) AS status
            """.formatted(OldLinks.BREAKS_RULES, Links.IS_USED_UP);

    /** The bits of the id's first half that are not part of the {@link #number}. */
    static final int BITS_AFTER_NUMBER = 33;

    /**
     * The additional fields of a link. Its secret is encrypted with the master key.
     *
     * @param breaksRules whether it is one of the {@link OldLinks}
     */
    public record Link(String encryptedSecret, Optional<String> passwordHash, Optional<Integer> maxDownloads,
            long downloads, boolean breaksRules) {
        /** A link that is about to be created. */
        Link(String encryptedSecret, Optional<String> passwordHash, Optional<Integer> maxDownloads) {
            this(encryptedSecret, passwordHash, maxDownloads, 0, false);
        }
    }

    /** The first 31 bits of the id, for clients that cannot store more. Two shares can have the same number. */
    public int number() {
        return (int) (id.getMostSignificantBits() >>> BITS_AFTER_NUMBER);
    }

    public boolean hasPassword() {
        return link.flatMap(Link::passwordHash).isPresent();
    }

    /** The display name of the creator, or English words for one without an account. */
    public String createdBy() {
        return creatorName.orElse(creator.isEmpty() ? "An administrator" : "A former colleague");
    }

    public boolean isCreatedBy(Caller caller) {
        return creator.isPresent() && creator.equals(caller.account());
    }

    /** Whether this is a link that only reads one file, or only uploads. A former owner gains little from it. */
    public boolean isLowRisk() {
        Set<Right> allowed = path.isFolder() ? Set.of(Right.ADD) : Set.of(Right.SEE, Right.READ);
        return link.isPresent() && allowed.containsAll(rights.granted());
    }

    /** {@code link}, {@code account} (also for a group), {@code address}, {@code everybody} or {@code bucket}. */
    public String kind() {
        return subject.split(" ")[0];
    }

    /** Reads a page from a query that begins with {@link #SELECT}, and ends where its LIMIT belongs. */
    public static Page<Share> page(Connection connection, String query, PageLimit limit, Object... values)
            throws SQLException {
        PageBuilder<Share> page = new PageBuilder<>(limit,
                share -> share.path.pageBytes() + PageLimit.bytes(share.createdBy())
                        + PageLimit.bytes(share.presentation.note() + share.presentation.label()));
        return page.read(connection, query + " LIMIT " + page.wanted(), Share::of, values);
    }

    /** Returns the shares of all pages. {@code pageAfter} returns the page after an id, with the given limit. */
    public static Stream<Share> stream(BiFunction<UUID, PageLimit, Page<Share>> pageAfter) {
        return Page.stream(last -> pageAfter.apply(last.map(Share::id).orElse(new UUID(0, 0)), PageLimit.STREAMED));
    }

    public static Share of(ResultSet row) throws SQLException {
        Optional<Link> link = row.getString("secret") == null ? Optional.empty()
                : Optional.of(new Link(row.getString("secret"), Optional.ofNullable(row.getString("password")),
                Optional.ofNullable(row.getObject("max_downloads", Integer.class)), row.getLong("downloads"),
                row.getBoolean("breaks_rules")));
        return new Share(row.getObject("id", UUID.class), FilePath.parse(row.getString("name"), row.getString("path")),
                row.getBoolean("is_in_trash"), row.getString("subject"),
                Optional.ofNullable(row.getString("receiver_name")), Rights.of(row), Instants.nullable(row, "ends_at"),
                Optional.ofNullable(row.getObject("creator", UUID.class)),
                Optional.ofNullable(row.getString("creator_name")), Instants.instant(row, "created_at"), link,
                new EntryId(row.getInt("space"), row.getLong("entry")), ShareState.parse(row.getString("state")),
                Optional.ofNullable(row.getString("receiver_display_name")), row.getBoolean("is_group"),
                new Presentation(row.getString("note"), row.getString("label"), row.getBoolean("hides_download")));
    }
}
