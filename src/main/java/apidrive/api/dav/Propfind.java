package apidrive.api.dav;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.protocols.dav.Resource;
import apidrive.directory.protocols.dav.Resources;
import apidrive.http.AbortedResponseFilter;
import apidrive.http.Answer;
import apidrive.http.HttpDate;
import org.apache.jackrabbit.webdav.DavConstants;
import org.apache.jackrabbit.webdav.lock.Scope;
import org.apache.jackrabbit.webdav.lock.SupportedLock;
import org.apache.jackrabbit.webdav.lock.Type;
import org.apache.jackrabbit.webdav.property.ResourceType;
import org.w3c.dom.Element;

/** One PROPFIND (RFC 4918 §9.1). The answer is streamed, so memory does not grow with the size of the folder. */
final class Propfind {
    private static final String QUOTA_USED = "quota-used-bytes";
    private static final String QUOTA_AVAILABLE = "quota-available-bytes";
    private static final List<String> PROTECTED = List.of("resourcetype", "creationdate", "getlastmodified",
            "getcontentlength", "getcontenttype", "getetag", "supportedlock", "lockdiscovery", QUOTA_USED,
            QUOTA_AVAILABLE);

    private final DavRequest request;
    private final Xml xml = new Xml();
    private final SupportedLock supportedLock = new SupportedLock();
    private final Map<String, Optional<Resources.Quota>> quotas = new HashMap<>();
    private final List<Element> named;
    private final boolean wantsAll;
    private final boolean wantsNamesOnly;

    /** Reads the body; an empty body means {@code allprop}. Throws MALFORMED and TOO_LARGE. */
    Propfind(DavRequest request) throws IOException {
        Element body = xml.read(request.http(), "propfind").orElse(xml.element("propfind", xml.element("allprop")));
        if (Stream.of("prop", "allprop", "propname").filter(name -> Xml.child(body, name).isPresent()).count() != 1) {
            throw MALFORMED.because("propfind needs exactly one of prop, allprop and propname");
        }
        this.request = request;
        this.wantsAll = Xml.child(body, "prop").isEmpty();
        this.wantsNamesOnly = Xml.child(body, "propname").isPresent();
        this.named = Xml.child(body, wantsAll ? "include" : "prop").map(Xml::children).orElse(List.of())
                .stream().map(xml::nameOnly).toList();  // the body need not stay in memory while the client reads
        supportedLock.addEntry(Type.WRITE, Scope.EXCLUSIVE);
        supportedLock.addEntry(Type.WRITE, Scope.SHARED);
    }

    /** Whether the server computes this property, so that clients cannot set it. */
    static boolean isProtected(Element property) {
        return PROTECTED.stream().anyMatch(name -> Xml.is(property, name))
                || RetentionProperties.isProperty(property);
    }

    Answer answer() {
        Resource resource = request.tree().withTotal(request.resource());
        if (request.depth() == DavConstants.DEPTH_0 || !resource.path().isFolder()) {
            return xml.answer(207, xml.element("multistatus", response(resource)));
        }
        return Answer.of(207).with("Content-Type", Xml.MEDIA_TYPE)
                .body(out -> AbortedResponseFilter.guard(request.http(), "WebDAV listing", () -> list(resource, out)));
    }

    private void list(Resource folder, OutputStream out) throws IOException {
        Resources.Visitor writer = resource -> out.write(xml.write(response(resource)).getBytes(UTF_8));
        out.write((Xml.DECLARATION + "<D:multistatus xmlns:D=\"DAV:\">").getBytes(UTF_8));
        writer.visit(folder);
        if (request.depth() == DavConstants.DEPTH_INFINITY) {
            request.tree().forEachBelow(folder, writer);
        } else {
            request.tree().forEachChild(folder, writer);
        }
        out.write("</D:multistatus>\n".getBytes(UTF_8));
    }

    private Element response(Resource resource) {
        Map<String, Element> all = new LinkedHashMap<>();
        liveProperties(resource).forEach(property -> all.put(Xml.name(property), property));
        Map<String, String> dead = resource.properties();
        Stream<String> wanted = wantsAll ? dead.keySet().stream() : named.stream().map(Xml::name).distinct();
        wanted.filter(dead::containsKey).forEach(name -> all.put(name, xml.fromStored(dead.get(name))));
        if (wantsNamesOnly) {
            all.replaceAll((name, property) -> xml.nameOnly(property));
        }
        List<Element> found = wantsAll ? List.copyOf(all.values())
                : named.stream().map(Xml::name).map(all::get).filter(Objects::nonNull).toList();
        List<Element> missing = named.stream().filter(property -> !all.containsKey(Xml.name(property)))
                .map(xml::nameOnly).toList();
        Map<Integer, List<Element>> byStatus = new HashMap<>(Map.of(200, found, 404, missing));
        byStatus.values().removeIf(List::isEmpty);
        return xml.response(request.urls().href(resource.path()), byStatus.isEmpty() ? Map.of(200, found) : byStatus);
    }

    private List<Element> liveProperties(Resource resource) {
        FilePath path = resource.path();
        List<Element> live = new ArrayList<>(List.of(
                xml.of(new ResourceType(path.isFolder() ? ResourceType.COLLECTION : ResourceType.DEFAULT_RESOURCE)),
                xml.text("displayname", path.isTop() ? path.space() : path.name()),
                xml.text("creationdate", resource.createdAt().truncatedTo(ChronoUnit.SECONDS)),
                xml.text("getlastmodified", HttpDate.of(resource.modifiedAt())),
                xml.of(supportedLock),
                LockMethods.discovery(resource.locks(), xml, request.urls())));
        EntityTags.find(resource).ifPresent(tag -> live.add(xml.text("getetag", tag)));
        resource.version().ifPresent(version -> {
            live.add(xml.text("getcontentlength", version.object().size()));
            live.add(xml.text("getcontenttype", version.object().label().mediaType()));
            named.forEach(property -> extension(property, version).ifPresent(live::add));
        });
        // The quota is not a part of allprop (RFC 4331 §2). Without a limit, any number would be wrong.
        if (path.isFolder() && named.stream().anyMatch(Propfind::isQuota)) {
            quotas.computeIfAbsent(path.space(), request.tree()::quota).ifPresent(quota -> {
                live.add(xml.text(QUOTA_USED, quota.used()));
                live.add(xml.text(QUOTA_AVAILABLE, quota.available()));
            });
        }
        return live;
    }

    /** Returns a live property that is not in RFC 4918, and so not a part of allprop (§9.1). */
    private Optional<Element> extension(Element name, FileVersion version) {
        if (Checksums.isProperty(name)) {
            return Optional.of(Checksums.property(version, xml));
        }
        Optional<String> value = StatProperties.value(name, version);
        return value.or(() -> RetentionProperties.value(name, version.lock())).map(text -> {
            Element property = xml.nameOnly(name);
            property.setTextContent(text);
            return property;
        });
    }

    private static boolean isQuota(Element property) {
        return Xml.is(property, QUOTA_USED) || Xml.is(property, QUOTA_AVAILABLE);
    }
}
