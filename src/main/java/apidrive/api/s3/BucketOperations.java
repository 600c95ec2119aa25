package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;
import static jakarta.servlet.http.HttpServletResponse.SC_NO_CONTENT;
import static jakarta.servlet.http.HttpServletResponse.SC_OK;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.api.s3.convert.LockHeaders;
import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.format.S3Xml;
import apidrive.api.s3.request.Features;
import apidrive.common.name.BucketName;
import apidrive.common.xml.XmlElement;
import apidrive.directory.features.access.CannedAcl;
import apidrive.directory.files.lookup.Bucket;
import apidrive.directory.protocols.s3.BucketSettings;
import apidrive.http.Answer;

/** Creates and deletes buckets, and answers for their location and versioning. */
record BucketOperations(S3Storage storage, S3Call call) {
    /** S3 names this region by an empty location. */
    private static final String DEFAULT_REGION = "us-east-1";
    private static final Pattern REGION = Pattern.compile("[\\w:.-]{1,64}");

    /** Creating a bucket that exists changes nothing. */
    Answer create() {
        Map<BucketSettings.Name, String> settings = call.document().length == 0 ? Map.of() : readSettings();
        CannedAcl acl = Acls.ofHeader(call.request());
        Optional<String> ownership = call.request().header("x-amz-object-ownership").map(BucketPolicies::ownership);
        if (!BucketName.isHostName(call.bucket()) && !exists()) {
            throw S3Error.INVALID_BUCKET_NAME.because(BucketName.RULE);
        }
        boolean isNew = LockHeaders.enablesObjectLock(call.request())
                ? storage.buckets().createWithObjectLock(call.space(), call.bucket(), call.caller())
                : storage.buckets().create(call.space(), call.bucket(), call.caller());
        if (isNew) {
            settings.forEach((name, value) ->
                    storage.settings().set(call.space(), call.bucket(), call.caller(), name, Optional.of(value)));
            setAccess(acl, ownership);
        } else if (acl.isPublic() && acl != storage.access().get(call.space(), call.bucket(), call.caller()).acl()) {
            throw S3Error.BUCKET_ALREADY_OWNED.because("You have this bucket, with another ACL; use PutBucketAcl.");
        }
        return Answer.of(SC_OK).with("Location", "/" + call.bucket());
    }

    Answer head() {
        return Answer.of(SC_OK).with("x-amz-bucket-region", location().orElse(DEFAULT_REGION));
    }

    Answer delete() {
        storage.buckets().delete(call.space(), call.bucket(), call.caller());
        storage.names().forgetDenials();
        return Answer.of(SC_NO_CONTENT);
    }

    /** The location is the name that the client gave. It has no effect on where the bytes are. */
    Answer getLocation() {
        return call.answer(S3Xml.root("LocationConstraint").withText(location().orElse("")));
    }

    Answer getVersioning() {
        Bucket bucket = storage.buckets().get(call.space(), call.bucket(), call.caller());
        XmlElement root = S3Xml.root("VersioningConfiguration");
        return call.answer(switch (bucket.versioning()) {
            case NEVER -> root;
            case ENABLED -> root.add("Status", "Enabled");
            case SUSPENDED -> root.add("Status", "Suspended");
        });
    }

    Answer putVersioning() {
        XmlElement root = call.xml("VersioningConfiguration").requireOnly("Status", "MfaDelete");
        if (root.text("MfaDelete").equals(Optional.of("Enabled"))) {
            throw Features.notImplemented("MfaDelete");
        }
        String status = root.requireChild("Status").text().strip();
        if (!status.matches("Enabled|Suspended")) {
            throw S3Error.MALFORMED_XML.because("Status must be Enabled or Suspended.");
        }
        storage.buckets().setVersioning(call.space(), call.bucket(), call.caller(), status.equals("Enabled"));
        return Answer.of(SC_OK);
    }

    /** If this is refused, the new bucket stays private. */
    private void setAccess(CannedAcl acl, Optional<String> ownership) {
        if (acl.isPublic()) {
            storage.access().setAcl(call.space(), call.bucket(), call.caller(), acl);
        }
        if (ownership.isPresent()) {
            storage.access().setOwnership(call.space(), call.bucket(), call.caller(), ownership);
        }
    }

    private boolean exists() {
        return BucketName.isUsable(call.bucket())
                && storage.buckets().list(call.space(), call.caller(), call.bucket() + "/", "").findAny().isPresent();
    }

    private Optional<String> location() {
        return storage.settings().get(call.space(), call.bucket(), call.caller(), BucketSettings.Name.LOCATION);
    }

    private Map<BucketSettings.Name, String> readSettings() {
        XmlElement root = call.xml("CreateBucketConfiguration").requireOnly("LocationConstraint", "Tags");
        Map<BucketSettings.Name, String> settings = new EnumMap<>(BucketSettings.Name.class);
        root.text("LocationConstraint").map(String::strip).filter(region -> !region.isEmpty()).ifPresent(region -> {
            if (!REGION.matcher(region).matches()) {
                throw MALFORMED.because("a location has at most 64 letters, digits, dots, colons and hyphens");
            }
            settings.put(BucketSettings.Name.LOCATION, region);
        });
        root.child("Tags").flatMap(Tagging::ofBucket).ifPresent(tags -> settings.put(BucketSettings.Name.TAGS, tags));
        return settings;
    }
}
