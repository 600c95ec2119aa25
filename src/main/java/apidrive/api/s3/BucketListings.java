package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;
import static jakarta.servlet.http.HttpServletResponse.SC_OK;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;

import apidrive.api.s3.convert.ObjectHeaders;
import apidrive.api.s3.convert.XmlKeys;
import apidrive.api.s3.format.S3Xml;
import apidrive.api.s3.request.Features;
import apidrive.api.s3.request.S3Request;
import apidrive.common.name.BucketName;
import apidrive.common.sql.Page;
import apidrive.common.xml.XmlElement;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.protocols.multipart.Multipart;
import apidrive.http.Answer;

/** Answers ListBuckets and ListMultipartUploads. */
record BucketListings(S3Storage storage, S3Call call) {
    private static final int MAX_BUCKETS = 10_000;
    private static final int MAX_UPLOADS = 1_000;

    /** Streams the buckets: older clients know no pages, so a request without a limit must get all. */
    Answer listBuckets() {
        Optional<Integer> limit = call.request().number("max-buckets");
        if (limit.filter(number -> number < 1 || number > MAX_BUCKETS).isPresent()) {
            throw MALFORMED.because("max-buckets must be between 1 and " + MAX_BUCKETS);
        }
        Iterator<Entry> buckets = storage.buckets()
                .list(call.space(), call.caller(), parameter("prefix"), parameter("continuation-token"))
                .filter(folder -> BucketName.isUsable(folder.name())).iterator();
        boolean hasBuckets = buckets.hasNext();  // reads the first page while a failure can still be an error
        return Answer.of(SC_OK).with("Content-Type", XmlElement.MEDIA_TYPE).body(out -> writeBuckets(out,
                hasBuckets ? buckets : Collections.emptyIterator(), limit.orElse(Integer.MAX_VALUE)));
    }

    Answer listUploads() {
        S3Request request = call.request();
        if (!parameter("delimiter").matches("/?")) {
            throw Features.notImplemented("A delimiter in ListMultipartUploads");
        }
        storage.buckets().get(call.space(), call.bucket(), call.caller());
        int limit = Math.min(MAX_UPLOADS, request.number("max-uploads").orElse(MAX_UPLOADS));
        Page<Multipart.Summary> page = storage.multiparts().unfinished(call.space(), call.caller(),
                new Multipart.Query(call.bucket(), parameter("prefix"), XmlKeys.key(parameter("key-marker")),
                        request.parameter("upload-id-marker").filter(id -> !id.isEmpty()), limit));
        Optional<Multipart.Summary> last = page.continuesAfter();
        return call.answer(S3Xml.root("ListMultipartUploadsResult").add("Bucket", call.bucket())
                .add("KeyMarker", encode(parameter("key-marker"))).add("UploadIdMarker", parameter("upload-id-marker"))
                .add("NextKeyMarker", encode(last.map(upload -> XmlKeys.marker(upload.key().key())).orElse("")))
                .add("NextUploadIdMarker", last.map(upload -> upload.id().toString()).orElse(""))
                .add("Delimiter", encode(parameter("delimiter"))).add("Prefix", encode(parameter("prefix")))
                .add("MaxUploads", limit).add("IsTruncated", last.isPresent())
                .add("EncodingType", XmlKeys.encodingType(request)).addAll(page.items().stream().map(this::upload)));
    }

    private void writeBuckets(OutputStream out, Iterator<Entry> buckets, int limit) throws IOException {
        write(out, XmlElement.DECLARATION + "<ListAllMyBucketsResult xmlns=\"" + S3Xml.NAMESPACE + "\">"
                + call.owner("Owner").toXml() + "<Buckets>");
        String last = "";
        for (int count = 0; count < limit && buckets.hasNext(); count++) {
            Entry bucket = buckets.next();
            write(out, XmlElement.of("Bucket").add("Name", bucket.name())
                    .add("CreationDate", ObjectHeaders.shown(bucket.storedAt()))
                    .toXml());
            last = bucket.path();
        }
        write(out, "</Buckets>" + (buckets.hasNext() ? XmlElement.of("ContinuationToken").withText(last).toXml() : "")
                + call.request().parameter("prefix").map(text -> XmlElement.of("Prefix").withText(text).toXml())
                        .orElse("") + "</ListAllMyBucketsResult>");
    }

    private static void write(OutputStream out, String xml) throws IOException {
        out.write(xml.getBytes(UTF_8));
    }

    private XmlElement upload(Multipart.Summary upload) {
        return XmlElement.of("Upload").add("Key", encode(upload.key().key())).add("UploadId", upload.id())
                .add(call.owner("Initiator")).add(call.owner("Owner"))
                .add("StorageClass", upload.storageClass().orElse(ObjectHeaders.STANDARD))
                .add("Initiated", ObjectHeaders.shown(upload.createdAt()));
    }

    private String encode(String key) {
        return XmlKeys.encode(key, call.request());
    }

    private String parameter(String name) {
        return call.request().parameter(name).orElse("");
    }
}
