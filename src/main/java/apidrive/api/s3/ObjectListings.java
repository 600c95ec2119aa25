package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.api.s3.convert.ObjectHeaders;
import apidrive.api.s3.convert.XmlKeys;
import apidrive.api.s3.format.S3Xml;
import apidrive.common.sql.Page;
import apidrive.common.xml.XmlElement;
import apidrive.directory.protocols.s3.KeyListing.Line;
import apidrive.directory.protocols.s3.KeyQuery;
import apidrive.directory.protocols.s3.KeyVersion;
import apidrive.directory.protocols.s3.ListedKey;
import apidrive.http.Answer;

/** Answers ListObjects, ListObjectsV2 and ListObjectVersions. A page continues after its last key or common prefix. */
record ObjectListings(S3Storage storage, S3Call call) {
    private static final int MAX_KEYS = 1_000;

    Answer listObjects() {
        return parameter("list-type").equals("2") ? listVersion2() : listVersion1();
    }

    Answer listVersions() {
        Optional<String> afterId = nonEmpty("version-id-marker");
        if (afterId.isPresent() && parameter("key-marker").isEmpty()) {
            throw MALFORMED.because("version-id-marker needs key-marker");
        }
        KeyQuery query = query(parameter("key-marker"));
        Page<Line<KeyVersion>> page =
                storage.listing().versions(call.space(), call.bucket(), call.caller(), query, afterId);
        Optional<Line<KeyVersion>> last = page.continuesAfter();
        return call.answer(root("ListVersionsResult", query, page).add("KeyMarker", encode(parameter("key-marker")))
                .add("VersionIdMarker", afterId.orElse("")).add("NextKeyMarker", nextMarker(page))
                .add("NextVersionIdMarker", last.flatMap(Line::value).map(KeyVersion::id))
                .addAll(page.items().stream().flatMap(line -> line.value().map(one -> version(line.name(), one))
                        .stream())).addAll(prefixes(page)));
    }

    private Answer listVersion1() {
        KeyQuery query = query(parameter("marker"));
        Page<Line<ListedKey>> page = storage.listing().objects(call.space(), call.bucket(), call.caller(), query);
        return call.answer(root("ListBucketResult", query, page).add("Marker", encode(parameter("marker")))
                .add("NextMarker", nextMarker(page)).addAll(objects(page, true)).addAll(prefixes(page)));
    }

    private Answer listVersion2() {
        KeyQuery query = query(nonEmpty("continuation-token").map(ObjectListings::name)
                .orElse(parameter("start-after")));
        Page<Line<ListedKey>> page = storage.listing().objects(call.space(), call.bucket(), call.caller(), query);
        return call.answer(root("ListBucketResult", query, page).add("KeyCount", page.items().size())
                .add("ContinuationToken", call.request().parameter("continuation-token"))
                .add("StartAfter", call.request().parameter("start-after").map(this::encode))
                .add("NextContinuationToken", page.continuesAfter().map(line -> token(line.name())))
                .addAll(objects(page, parameter("fetch-owner").equalsIgnoreCase("true"))).addAll(prefixes(page)));
    }

    private KeyQuery query(String after) {
        return new KeyQuery(parameter("prefix"), parameter("delimiter"), XmlKeys.key(after),
                Math.min(MAX_KEYS, call.request().number("max-keys").orElse(MAX_KEYS)));
    }

    /** Returns the elements that all three listings have. */
    private XmlElement root(String name, KeyQuery query, Page<?> page) {
        return S3Xml.root(name).add("Name", call.bucket()).add("Prefix", encode(query.prefix()))
                .add("Delimiter", nonEmpty("delimiter").map(this::encode)).add("MaxKeys", query.limit())
                .add("EncodingType", XmlKeys.encodingType(call.request()))
                .add("IsTruncated", page.continuesAfter().isPresent());
    }

    private Stream<XmlElement> objects(Page<Line<ListedKey>> page, boolean hasOwner) {
        return page.items().stream().flatMap(line -> line.value().stream()).map(key -> {
            XmlElement object = XmlElement.of("Contents").add("Key", encode(key.name()))
                    .add("LastModified", ObjectHeaders.shown(key.storedAt()))
                    .add("ETag", ObjectHeaders.quotedTag(key.entityTag())).add("Size", key.size())
                    .add("StorageClass", key.storageClass().orElse(ObjectHeaders.STANDARD));
            return hasOwner ? object.add(call.owner("Owner")) : object;
        });
    }

    private XmlElement version(String key, KeyVersion version) {
        XmlElement element = XmlElement.of(version.isDeleteMarker() ? "DeleteMarker" : "Version")
                .add("Key", encode(key)).add("VersionId", version.id()).add("IsLatest", version.isLatest())
                .add("LastModified", ObjectHeaders.lastModified(version)).add(call.owner("Owner"));
        return version.isDeleteMarker() ? element
                : element.add("ETag", ObjectHeaders.entityTag(version.file())).add("Size", version.size())
                        .add("StorageClass", ObjectHeaders.storageClass(ObjectHeaders.label(version)));
    }

    private <T> Stream<XmlElement> prefixes(Page<Line<T>> page) {
        return page.items().stream().filter(line -> line.value().isEmpty())
                .map(line -> XmlElement.of("CommonPrefixes").add("Prefix", encode(line.name())));
    }

    private <T> Optional<String> nextMarker(Page<Line<T>> page) {
        return page.continuesAfter().map(line -> encode(XmlKeys.marker(line.name())));
    }

    private String encode(String key) {
        return XmlKeys.encode(key, call.request());
    }

    private String parameter(String name) {
        return call.request().parameter(name).orElse("");
    }

    private Optional<String> nonEmpty(String name) {
        return call.request().parameter(name).filter(value -> !value.isEmpty());
    }

    /** Encodes a key, which may contain characters that XML does not allow. */
    private static String token(String name) {
        return URLEncoder.encode(name, UTF_8).replace("%2F", "/");
    }

    private static String name(String token) {
        try {
            return URLDecoder.decode(token, UTF_8);
        } catch (IllegalArgumentException e) {
            throw MALFORMED.because("the continuation token is not one that a listing has returned", e);
        }
    }
}
