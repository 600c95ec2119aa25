package apidrive.api.dav;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import apidrive.common.text.LowerCase;
import apidrive.directory.files.version.ObjectLock;

/** The properties that show the {@link ObjectLock} of a file. Only S3 clients can change it. */
final class RetentionProperties {
    private static final Map<String, Function<ObjectLock, Optional<String>>> BY_NAME = Map.of(
            "{urn:apidrive}retain-until", lock -> lock.retainUntil().map(Instant::toString),
            "{urn:apidrive}retention-mode", lock -> lock.retention()
                    .map(retention -> LowerCase.of(retention.mode().name())),
            "{urn:apidrive}legal-hold", lock -> Optional.of("true").filter(_ -> lock.hasLegalHold()));

    private RetentionProperties() {
    }

    static boolean isProperty(String name) {
        return BY_NAME.containsKey(name);
    }

    /** Returns the text of a property that a PROPFIND names; empty if it is another one, or has no value. */
    static Optional<String> value(String name, ObjectLock lock) {
        return Optional.ofNullable(BY_NAME.get(name)).flatMap(value -> value.apply(lock));
    }
}
