package apidrive.api.s3;

import static apidrive.api.s3.Xml.element;
import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import apidrive.api.s3.request.Features;
import apidrive.api.s3.request.S3Request;
import apidrive.common.sql.Page;
import apidrive.directory.Entry;
import apidrive.directory.s3.Multipart;
import apidrive.http.FileUrl;

/** Answers ListBuckets and ListMultipartUploads. S3Proxy's versions need the whole list in memory. */
record BucketListings(S3Storage storage, S3Call call, HandlerResponse response) {
    private static final int MAX_BUCKETS = 10_000;
    private static final int MAX_UPLOADS = 1_000;
    /** S3Proxy refuses requests for other names, so such folders are not listed. */
    private static final Pattern BUCKET_NAME =
            Pattern.compile("(?!(\\d{1,3}\\.){3}\\d{1,3}$)\\p{Alnum}[\\w.-]{1,253}[\\w-]");
    /** The owner that S3Proxy names in all other answers. */
    private static final String OWNER =
            element("ID", "75aa57f09aa0c8caeab4f8c24e99d10f8e7faeebf76c078efc7c6caea54ba06a")
            + element("DisplayName", "CustomersName@amazon.com");

    static boolean claims(S3Request request) {
        return request.method().equals("GET") && request.key().isEmpty()
                && (request.bucket().isEmpty() || request.parameter("uploads").isPresent());
    }

    void answer() throws IOException {
        response.setContentType(ErrorAnswers.XML);
        if (call.request().bucket().isEmpty()) {
            listBuckets();
        } else {
            response.getWriter().write(Xml.DECLARATION + listUploads());
        }
    }

    /** Streams the buckets: older clients know no pages, so a request without a limit must get all. */
    private void listBuckets() throws IOException {
        Optional<Integer> limit = call.request().number("max-buckets");
        if (limit.filter(number -> number < 1 || number > MAX_BUCKETS).isPresent()) {
            throw MALFORMED.because("max-buckets must be between 1 and " + MAX_BUCKETS);
        }
        String last = parameter("continuation-token");
        Iterator<Entry> buckets = storage.buckets().list(call.space(), call.caller(), parameter("prefix"), last)
                .filter(folder -> BUCKET_NAME.matcher(folder.name()).matches()).iterator();
        OutputStream out = response.getOutputStream();
        out.write((Xml.DECLARATION + "<ListAllMyBucketsResult xmlns=\"" + Xml.NAMESPACE + "\"><Owner>" + OWNER
                + "</Owner><Buckets>").getBytes(UTF_8));
        for (int count = 0; count < limit.orElse(Integer.MAX_VALUE) && buckets.hasNext(); count++) {
            Entry bucket = buckets.next();
            out.write(("<Bucket>" + element("Name", bucket.name())
                    + element("CreationDate", Xml.TIME.format(bucket.storedAt())) + "</Bucket>").getBytes(UTF_8));
            last = bucket.path();
        }
        out.write(("</Buckets>" + (buckets.hasNext() ? element("ContinuationToken", last) : "")
                + call.request().parameter("prefix").map(prefix -> element("Prefix", prefix)).orElse("")
                + "</ListAllMyBucketsResult>").getBytes(UTF_8));
    }

    private String listUploads() {
        S3Request request = call.request();
        if (!parameter("delimiter").matches("/?")) {
            throw Features.notImplemented("A delimiter in ListMultipartUploads");
        }
        storage.buckets().get(call.space(), request.bucket(), call.caller());
        int limit = Math.min(MAX_UPLOADS, request.number("max-uploads").orElse(MAX_UPLOADS));
        Page<Multipart.Summary> page = storage.multiparts().unfinished(call.space(), call.caller(),
                new Multipart.Query(request.bucket(), parameter("prefix"), XmlKeys.key(parameter("key-marker")),
                        request.parameter("upload-id-marker").filter(id -> !id.isEmpty()), limit));
        Optional<Multipart.Summary> last = page.continuesAfter();
        return Xml.root("ListMultipartUploadsResult", element("Bucket", request.bucket()),
                key("KeyMarker", parameter("key-marker")), element("UploadIdMarker", parameter("upload-id-marker")),
                key("NextKeyMarker", last.map(upload -> XmlKeys.marker(upload.key().key())).orElse("")),
                element("NextUploadIdMarker", last.map(upload -> upload.id().toString()).orElse("")),
                key("Delimiter", parameter("delimiter")), key("Prefix", parameter("prefix")),
                element("MaxUploads", limit), element("IsTruncated", last.isPresent()),
                isUrlEncoded() ? element("EncodingType", "url") : "",
                page.items().stream().map(this::upload).collect(Collectors.joining()));
    }

    private String upload(Multipart.Summary upload) {
        return "<Upload>" + key("Key", upload.key().key()) + element("UploadId", upload.id()) + "<Initiator>" + OWNER
                + "</Initiator><Owner>" + OWNER + "</Owner>" + element("StorageClass", "STANDARD")
                + element("Initiated", Xml.TIME.format(upload.createdAt())) + "</Upload>";
    }

    private String key(String name, String key) {
        return element(name, isUrlEncoded() ? FileUrl.encoded(key) : key);
    }

    private boolean isUrlEncoded() {
        return parameter("encoding-type").equals("url");
    }

    private String parameter(String name) {
        return call.request().parameter(name).orElse("");
    }
}
