package apidrive.directory.features.policy;

import apidrive.common.brand.Brand;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/** The last {@link Brand} that this node has learned. Pages never wait for the directory to get it. Thread-safe. */
public final class KnownBrand {
    /** The member of a document that changes with each change of the brand. */
    static final String VERSION = "BrandVersion";

    private static final String READ = "SELECT brand::text FROM apidrive.known_brand";
    private static final String SAVE = """
            INSERT INTO apidrive.known_brand (brand) VALUES (?::jsonb)
                ON CONFLICT (only_one) DO UPDATE SET brand = excluded.brand""";

    private final Database database;
    private volatile Brand current = Brand.DEFAULT;
    private String version = "";

    /** {@code database} is the node's own. */
    KnownBrand(Database database) {
        this.database = database;
        database.first(READ, row -> Format.parseJson(row.getString(1))).ifPresent(this::apply);
    }

    /** Returns the brand at once. A change on another node arrives within a second. */
    public Brand current() {
        return current;
    }

    synchronized String version() {
        return version;
    }

    /** Returns the brand with its {@link #VERSION}. */
    synchronized Document toDocument() {
        return current.toDocument().with(VERSION, version);
    }

    /** Saves and applies a brand with its {@link #VERSION}. Throws {@link apidrive.common.sql.SqlFailure}. */
    synchronized void accept(Document brand) {
        database.update(SAVE, Format.toJson(brand));
        apply(brand);
    }

    private void apply(Document brand) {
        current = Brand.of(brand);
        version = brand.text(VERSION).orElseThrow();
    }
}
