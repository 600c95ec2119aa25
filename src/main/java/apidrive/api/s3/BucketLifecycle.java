package apidrive.api.s3;

import static jakarta.servlet.http.HttpServletResponse.SC_NO_CONTENT;
import static jakarta.servlet.http.HttpServletResponse.SC_OK;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.format.S3Xml;
import apidrive.common.xml.XmlElement;
import apidrive.directory.protocols.s3.LifecycleRule;
import apidrive.directory.protocols.s3.LifecycleRule.Current;
import apidrive.directory.protocols.s3.LifecycleRule.Filter;
import apidrive.directory.protocols.s3.LifecycleRule.Noncurrent;
import apidrive.http.Answer;

/** Answers {@code ?lifecycle}, and tells clients when their objects and uploads expire. */
record BucketLifecycle(S3Storage storage, S3Call call) {
    private static final String ROOT = "LifecycleConfiguration";
    /** Concerns only transitions. But after setting rules, Terraform waits until a read returns this default. */
    private static final String MINIMUM_SIZE = "x-amz-transition-default-minimum-object-size";
    private static final String DEFAULT_MINIMUM_SIZE = "all_storage_classes_128K";
    /** A thousand usual rules. An answer has them all, and each read of an object may load them. */
    private static final int MAX_BYTES = 256 << 10;

    Answer get() {
        List<LifecycleRule> rules = storage.lifecycles().get(call.space(), call.bucket(), call.caller());
        if (rules.isEmpty()) {
            throw S3Error.NO_SUCH_LIFECYCLE_CONFIGURATION.because("The bucket has no lifecycle rules.");
        }
        return call.answer(document(rules)).with(MINIMUM_SIZE, DEFAULT_MINIMUM_SIZE);
    }

    Answer put() {
        List<LifecycleRule> rules = LifecycleReader.read(call.xml(ROOT));
        if (document(rules).toXml().getBytes(UTF_8).length > MAX_BYTES) {
            throw S3Error.INVALID_REQUEST.because("The rules of a bucket have at most " + MAX_BYTES + " bytes.");
        }
        storage.lifecycles().set(call.space(), call.bucket(), call.caller(), rules);
        return Answer.of(SC_OK).with(MINIMUM_SIZE, DEFAULT_MINIMUM_SIZE);
    }

    Answer delete() {
        storage.lifecycles().set(call.space(), call.bucket(), call.caller(), List.of());
        return Answer.of(SC_NO_CONTENT);
    }

    private static XmlElement document(List<LifecycleRule> rules) {
        return S3Xml.root(ROOT).addAll(rules.stream().map(BucketLifecycle::describe));
    }

    private static XmlElement describe(LifecycleRule rule) {
        Filter filter = rule.filter();
        XmlElement xml = XmlElement.of("Rule").add("ID", rule.id())
                .add(filter.isBarePrefix() ? XmlElement.of("Prefix").withText(filter.prefix().orElseThrow())
                        : describe(filter))
                .add("Status", rule.isEnabled() ? "Enabled" : "Disabled");
        if (!rule.current().equals(Current.NEVER)) {
            xml.add(XmlElement.of("Expiration").add("Days", rule.current().days()).add("Date", rule.current().date())
                    .add("ExpiredObjectDeleteMarker", rule.current().removesMarkers()));
        }
        if (!rule.noncurrent().equals(Noncurrent.NEVER)) {
            xml.add(XmlElement.of("NoncurrentVersionExpiration").add("NoncurrentDays", rule.noncurrent().days())
                    .add("NewerNoncurrentVersions", rule.noncurrent().keptVersions()));
        }
        rule.uploadDays().ifPresent(days ->
                xml.add(XmlElement.of("AbortIncompleteMultipartUpload").add("DaysAfterInitiation", days)));
        return xml;
    }

    private static XmlElement describe(Filter filter) {
        boolean needsAnd = filter.tags().size() + Stream.of(filter.prefix(), filter.largerThan(), filter.smallerThan())
                .filter(Optional::isPresent).count() > 1;
        XmlElement conditions = XmlElement.of(needsAnd ? "And" : "Filter").add("Prefix", filter.prefix())
                .addAll(Tagging.describe(filter.tags())).add("ObjectSizeGreaterThan", filter.largerThan())
                .add("ObjectSizeLessThan", filter.smallerThan());
        return needsAnd ? XmlElement.of("Filter").add(conditions) : conditions;
    }
}
