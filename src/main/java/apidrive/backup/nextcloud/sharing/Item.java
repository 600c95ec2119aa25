package apidrive.backup.nextcloud.sharing;

import java.util.Map;
import java.util.Optional;

import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;

/**
 * A member, quota, share, mount, favourite or tag that the drive is to have.
 *
 * @param label  names it in the report
 * @param fields those of the request that adds it; a value can be a {@link Party} or a {@link Location}
 */
record Item(String key, String label, Document fields) {
    private static final int VERSION_DIGITS = 24;

    /** A hash of the fields, which is known before the accounts and files have arrived. */
    String version() {
        return Digest.ofText(fields.members().toString()).toString().substring(0, VERSION_DIGITS);
    }

    /** Returns the request that adds the item; empty if one of its people or files has not arrived. */
    Optional<Document> request(Arrivals arrivals) {
        Document request = new Document().with("Key", key).with("Version", version());
        for (Map.Entry<String, Object> field : fields.members().entrySet()) {
            Optional<Document> filled = switch (field.getValue()) {
                case Party party -> arrivals.name(party).map(name -> request.with(field.getKey(), name));
                case Location file -> arrivals.path(file)
                        .map(path -> request.with("Space", path.space()).with("Path", path.toString()));
                case null, default -> Optional.of(request.with(field.getKey(), field.getValue()));
            };
            if (filled.isEmpty()) {
                return filled;
            }
        }
        return Optional.of(request);
    }
}
