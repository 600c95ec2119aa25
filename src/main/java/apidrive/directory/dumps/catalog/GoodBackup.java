package apidrive.directory.dumps.catalog;

import java.time.Instant;

import apidrive.common.text.Formats;
import apidrive.common.wire.Document;

/**
 * A restore point that has every byte.
 *
 * @param location its folder or bucket, as the machine that made it names it
 */
public record GoodBackup(int point, Instant time, String location) {
    public Document document() {
        return new Document().with("Point", point).with("Time", time.toString()).with("Location", location);
    }

    /** Returns "restore point 12 of 3 Jan 2027, 02:00 UTC in s3://bucket". */
    public String describe() {
        return "restore point " + point + " of " + Formats.utc(time) + " in " + location;
    }
}
