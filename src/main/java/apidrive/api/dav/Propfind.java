package apidrive.api.dav;

import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.api.dav.DavRequest.Depth;
import apidrive.api.dav.Multistatus.Verbatim;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.protocols.dav.Resource;
import apidrive.directory.protocols.dav.Resources;
import apidrive.http.Answer;
import apidrive.http.HttpDate;

/** One PROPFIND (RFC 4918 §9.1). The answer is streamed, so memory does not grow with the size of the folder. */
final class Propfind {
    private static final String QUOTA_USED = "d:quota-used-bytes";
    private static final String QUOTA_AVAILABLE = "d:quota-available-bytes";
    private static final Set<String> PROTECTED = Set.of("d:resourcetype", "d:creationdate", "d:getlastmodified",
            "d:getcontentlength", "d:getcontenttype", "d:getetag", "d:supportedlock", "d:lockdiscovery", QUOTA_USED,
            QUOTA_AVAILABLE);

    private final DavRequest request;
    private final Multistatus wanted;
    private final Map<String, Optional<Resources.Quota>> quotas = new HashMap<>();

    /** Reads the body. Throws MALFORMED and TOO_LARGE. */
    Propfind(DavRequest request) throws IOException {
        this.request = request;
        this.wanted = Multistatus.ofPropfind(request.http());
    }

    /** Whether the server computes this property, so that clients cannot set it. */
    static boolean isProtected(String name) {
        return PROTECTED.contains(name) || RetentionProperties.isProperty(name);
    }

    Answer answer() {
        Resource resource = request.tree().withTotal(request.resource());
        Depth depth = request.depth();
        if (depth == Depth.ZERO || !resource.path().isFolder()) {
            return Multistatus.answer(response(resource));
        }
        return Multistatus.answer(request.http(), output -> {
            Resources.Visitor writer = visited -> output.add(response(visited));
            writer.visit(resource);
            if (depth == Depth.INFINITY) {
                request.tree().forEachBelow(resource, writer);
            } else {
                request.tree().forEachChild(resource, writer);
            }
        });
    }

    private String response(Resource resource) {
        Map<String, Object> all = liveProperties(resource);
        resource.properties().forEach((name, xml) -> all.put(PropertyNames.ofExpanded(name), new Verbatim(xml)));
        return wanted.response(request.urls().href(resource.path()), all.keySet(),
                name -> all.containsKey(name) ? Optional.of(all.get(name)) : extension(name, resource));
    }

    /** Returns the live properties of RFC 4918 §15, in a map that the caller may change. */
    private Map<String, Object> liveProperties(Resource resource) {
        FilePath path = resource.path();
        Map<String, Object> live = new LinkedHashMap<>();
        live.put("d:resourcetype", Multistatus.resourceType(path.isFolder()));
        live.put("d:displayname", path.isTop() ? path.space() : path.name());
        live.put("d:creationdate", resource.createdAt().truncatedTo(ChronoUnit.SECONDS).toString());
        live.put("d:getlastmodified", HttpDate.of(resource.modifiedAt()));
        if (!request.caller().isLink()) {  // a lock names a person, and perhaps a folder above the shared one
            live.put("d:supportedlock", new Verbatim(LockMethods.SUPPORTED));
            live.put("d:lockdiscovery", new Verbatim(LockMethods.discovery(resource.locks(), request)));
        }
        EntityTags.find(resource).ifPresent(tag -> live.put("d:getetag", tag));
        resource.version().ifPresent(version -> {
            live.put("d:getcontentlength", version.object().size());
            live.put("d:getcontenttype", version.label().mediaType());
        });
        return live;
    }

    /** Returns a live property that is not in RFC 4918, and so not a part of allprop (§9.1). */
    private Optional<?> extension(String name, Resource resource) {
        return switch (name) {
            case QUOTA_USED -> quota(resource.path()).map(Resources.Quota::used);
            case QUOTA_AVAILABLE -> quota(resource.path()).map(Resources.Quota::available);
            case Checksums.PROPERTY -> resource.version().map(Checksums::property);
            default -> StatProperties.value(name, resource)
                    .or(() -> resource.version().flatMap(version -> RetentionProperties.value(name, version.lock())));
        };
    }

    /** Returns the quota of a folder (RFC 4331). Without a limit it is empty, because any number would be wrong. */
    private Optional<Resources.Quota> quota(FilePath path) {
        return path.isFolder() ? quotas.computeIfAbsent(path.space(), request.tree()::quota) : Optional.empty();
    }
}
