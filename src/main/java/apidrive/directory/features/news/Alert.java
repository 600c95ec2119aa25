package apidrive.directory.features.news;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Instants;

/**
 * An actor, which is a credential, a session or a link, has overwritten or deleted many files.
 *
 * @param kind  device, key, browser (any session), link, or ended (gone before the alert)
 * @param name  of the credential, or the path of the link, at the time of the alert
 * @param owner display name of the actor's account or group
 * @param since just before the first change of the burst
 */
public record Alert(UUID id, UUID actor, String kind, Optional<String> name, Optional<String> owner, Instant since,
        Instant at) {
    static final String SELECT = """
            SELECT id, actor, kind, name, (SELECT display_name FROM directory.account WHERE account = owner), since, at
              FROM directory.alert\s""";

    static Alert of(ResultSet row) throws SQLException {
        return new Alert(row.getObject(1, UUID.class), row.getObject(2, UUID.class), row.getString(3),
                Optional.ofNullable(row.getString(4)), Optional.ofNullable(row.getString(5)),
                Instants.instant(row, 6), Instants.instant(row, 7));
    }
}
