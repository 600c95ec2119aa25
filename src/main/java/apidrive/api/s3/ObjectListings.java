package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Page;
import apidrive.directory.Entry;
import apidrive.directory.s3.KeyListing;
import apidrive.directory.s3.KeyListing.Line;
import apidrive.directory.s3.KeyQuery;
import apidrive.directory.s3.KeyVersion;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsRequest;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsRequest;
import software.amazon.awssdk.services.s3.model.ListObjectsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.ObjectStorageClass;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Answers ListObjects, ListObjectsV2 and ListObjectVersions. A page continues after its last key or common prefix. */
record ObjectListings(KeyListing listing, S3Call call) {

    ListObjectsResponse list(ListObjectsRequest request) {
        Page<Line<Entry>> page = listing.objects(call.space(), request.bucket(), call.caller(),
                query(request.prefix(), request.delimiter(), request.marker(), request.maxKeys()));
        return ListObjectsResponse.builder().contents(objects(page)).commonPrefixes(prefixes(page))
                .nextMarker(page.continuesAfter().map(Line::name).map(XmlKeys::marker).orElse(null)).build();
    }

    ListObjectsV2Response list(ListObjectsV2Request request) {
        String after = request.continuationToken() == null ? request.startAfter() : name(request.continuationToken());
        Page<Line<Entry>> page = listing.objects(call.space(), request.bucket(), call.caller(),
                query(request.prefix(), request.delimiter(), after, request.maxKeys()));
        return ListObjectsV2Response.builder().contents(objects(page)).commonPrefixes(prefixes(page))
                .nextContinuationToken(page.continuesAfter().map(line -> token(line.name())).orElse(null)).build();
    }

    ListObjectVersionsResponse list(ListObjectVersionsRequest request) {
        Page<Line<KeyVersion>> page = listing.versions(call.space(), request.bucket(), call.caller(),
                query(request.prefix(), request.delimiter(), request.keyMarker(), request.maxKeys()),
                Optional.ofNullable(request.versionIdMarker()).filter(id -> !id.isEmpty()));
        List<ObjectVersion> versions = new ArrayList<>();
        List<DeleteMarkerEntry> markers = new ArrayList<>();
        page.items().forEach(line -> line.value().ifPresent(version -> {
            if (version.isDeleteMarker()) {
                markers.add(DeleteMarkerEntry.builder().key(line.name()).versionId(version.id())
                        .isLatest(version.isLatest()).lastModified(version.storedAt()).build());
            } else {
                versions.add(ObjectVersion.builder().key(line.name()).versionId(version.id())
                        .isLatest(version.isLatest()).lastModified(version.storedAt()).size(version.size())
                        .eTag(ObjectHeaders.entityTag(version.file())).build());
            }
        }));
        Optional<Line<KeyVersion>> last = page.continuesAfter();
        return ListObjectVersionsResponse.builder().versions(versions).deleteMarkers(markers)
                .commonPrefixes(prefixes(page))
                .nextKeyMarker(last.map(Line::name).map(XmlKeys::marker).orElse(null))
                .nextVersionIdMarker(last.flatMap(Line::value).map(KeyVersion::id).orElse(null)).build();
    }

    private static KeyQuery query(String prefix, String delimiter, String after, int limit) {
        return new KeyQuery(requireNonNullElse(prefix, ""), requireNonNullElse(delimiter, ""),
                XmlKeys.key(requireNonNullElse(after, "")), limit);
    }

    private static List<S3Object> objects(Page<Line<Entry>> page) {
        return page.items().stream().flatMap(line -> line.value().stream())
                .map(entry -> S3Object.builder().key(entry.name()).lastModified(entry.storedAt())
                        .size(entry.version().map(file -> file.object().size()).orElse(0L))
                        .eTag(ObjectHeaders.entityTag(entry.version())).storageClass(ObjectStorageClass.STANDARD)
                        .build()).toList();
    }

    private static <T> List<CommonPrefix> prefixes(Page<Line<T>> page) {
        return page.items().stream().filter(line -> line.value().isEmpty())
                .map(line -> CommonPrefix.builder().prefix(line.name()).build()).toList();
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
