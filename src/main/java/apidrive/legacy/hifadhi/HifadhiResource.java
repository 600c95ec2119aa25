package apidrive.legacy.hifadhi;

import java.util.List;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.protocols.legacy.HifadhiInstances;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

/** Lists the other instances of the Hifadhi shard, and the 200 newest unexpired signatures and grants. */
@Path("/api/admin/hifadhi")
@Produces(Format.JSON_TYPE)
public final class HifadhiResource {
    private static final String SHARES = """
            SELECT id, left(folder.key, -1) || '@' || entry.key, substring(subject FROM '^address (.*)/'), ends_at
              FROM directory.share JOIN directory.right USING (space, entry, subject)
              JOIN directory.space USING (space)
              JOIN directory.entry USING (space, entry)
              JOIN directory.entry AS folder ON folder.space = entry.space AND folder.entry = entry.parent
             WHERE name = 'hifadhi' AND subject ~ '^(link|address) ' AND ends_at > now()
             ORDER BY share.created_at DESC LIMIT 200""";

    private final Database database;

    /** {@code database} is the directory's database. */
    public HifadhiResource(Database database) {
        this.database = database;
    }

    @GET
    public Document shard() {
        List<Document> instances = new HifadhiInstances(database).all().stream().map(instance -> new Document()
                .with("Name", instance.name()).with("Address", instance.address())
                .with("IsHealthy", instance.isHealthy())).toList();
        List<Document> shares = database.rows(SHARES, row -> new Document().with("Id", row.getString(1)).with("File",
                row.getString(2)).with("Address", row.getString(3)).with("EndsAt", Instants.instant(row, 4)));
        return new Document().with("Instances", instances).with("Shares", shares);
    }
}
