package apidrive.api.sync.files;

import static apidrive.common.problem.Problem.FILE_LOCKED;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import apidrive.api.dav.DavRequest;
import apidrive.api.dav.PropertyNames;
import apidrive.common.problem.ProblemException;
import apidrive.common.xml.XmlElement;
import apidrive.directory.features.lock.Locks;
import apidrive.directory.files.rows.Lock;
import apidrive.directory.protocols.sync.TreeEntry;
import apidrive.http.Answer;

/** The locks of files in the form of Nextcloud's app files_lock: its properties, and its LOCK and UNLOCK. */
public record AppLocks(Locks locks) implements PropertySource {
    private static final int OWNER_IS_PERSON = 0;
    private static final int OWNER_IS_PROGRAM = 2;

    /** Whether a LOCK or UNLOCK comes from a person in an app; otherwise it follows RFC 4918. */
    static boolean isOfPerson(TreeRequest request) {
        return request.http().getHeader("X-User-Lock") != null;
    }

    @Override
    public Map<String, Property> properties(TreeRequest request) {
        Map<String, Property> all = new HashMap<>();
        all.put("nc:lock", entry -> Optional.of(entry.resource().shownLock().isPresent() ? 1 : 0));
        Map.<String, Function<Lock, Object>>of(
                "nc:lock-owner", lock -> lock.holder().name().map(request.call()::knownName).orElse("token"),
                "nc:lock-owner-displayname", lock -> lock.holder().displayName(),
                "nc:lock-owner-editor", lock -> lock.holder().displayName(),  // the apps show it for a program
                "nc:lock-owner-type", lock -> lock.isPersonal() ? OWNER_IS_PERSON : OWNER_IS_PROGRAM,
                "nc:lock-time", lock -> lock.since().getEpochSecond(),
                "nc:lock-timeout", lock -> Duration.between(lock.since(), lock.endsAt()).toSeconds())
                .forEach((name, value) -> all.put(name, entry -> entry.resource().shownLock().map(value)));
        return all;
    }

    /** Answers LOCK or UNLOCK with the state of the file, also if another has locked it (423) or none has (412). */
    Answer answer(TreeRequest request, String path, DavRequest dav) {
        int status = change(request, dav);
        TreeEntry file = request.tree().get(path);
        XmlElement state = XmlElement.of("d:prop");
        PropertyNames.PREFIXES.forEach((namespace, prefix) -> state.withAttribute("xmlns:" + prefix, namespace));
        properties(request).forEach((name, property) -> property.of(file).ifPresent(value -> state.add(name, value)));
        state.add("d:getetag", FileProperties.entityTag(file, request.tree()).replace("\"", ""));  // stored as it is
        return Answer.of(status).body(XmlElement.MEDIA_TYPE + Answer.CHARSET, state.toDocument());
    }

    private int change(TreeRequest request, DavRequest dav) {
        try {
            if (request.http().getMethod().equals("UNLOCK")) {
                return locks.unlock(dav.path(), request.tree().caller()) ? 200 : 412;
            }
            locks.lockForPerson(dav.path(), request.tree().caller(), dav.condition(dav.path()));
            return 200;
        } catch (ProblemException e) {
            if (!FILE_LOCKED.matches(e)) {
                throw e;
            }
            return FILE_LOCKED.status();
        }
    }
}
