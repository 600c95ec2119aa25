package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.api.s3.format.S3Error;
import apidrive.common.xml.XmlElement;
import apidrive.directory.protocols.s3.LifecycleRule;
import apidrive.directory.protocols.s3.LifecycleRule.Current;
import apidrive.directory.protocols.s3.LifecycleRule.Filter;
import apidrive.directory.protocols.s3.LifecycleRule.Noncurrent;
import apidrive.directory.protocols.s3.ObjectKey;

/**
 * Reads the rules of a {@code LifecycleConfiguration}. It refuses every element that it does not know, because a rule
 * would delete too much without a misspelt condition.
 */
final class LifecycleReader {
    private static final int MAX_RULES = 1_000;  // like the next, the limit of S3
    private static final int MAX_ID_LENGTH = 255;
    private static final int MAX_NUMBER = 1_000_000;  // of days or versions; the year of an expiry has four digits
    private static final Pattern MIDNIGHT = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)(T00:00:00(\\.0+)?(Z|\\+00:00))?");

    private LifecycleReader() {
    }

    /** Throws MalformedXML, InvalidArgument, InvalidRequest, InvalidTag, and InvalidStorageClass for a transition. */
    static List<LifecycleRule> read(XmlElement root) {
        List<XmlElement> elements = root.requireOnly("Rule").children("Rule");
        if (elements.isEmpty() || elements.size() > MAX_RULES) {
            throw S3Error.MALFORMED_XML.because("A bucket has 1 to " + MAX_RULES + " rules.");
        }
        List<LifecycleRule> rules = elements.stream().map(LifecycleReader::rule).toList();
        if (rules.stream().map(LifecycleRule::id).distinct().count() < rules.size()) {
            throw MALFORMED.because("each rule needs an ID of its own");
        }
        return rules;
    }

    private static LifecycleRule rule(XmlElement xml) {
        if (!xml.children("Transition").isEmpty() || !xml.children("NoncurrentVersionTransition").isEmpty()) {
            throw S3Error.INVALID_STORAGE_CLASS.because("There is only one storage class, so no rule can have a "
                    + "transition.");
        }
        xml.requireOnly("ID", "Status", "Prefix", "Filter", "Expiration", "NoncurrentVersionExpiration",
                "AbortIncompleteMultipartUpload");
        String id = text(xml, "ID").filter(name -> !name.isEmpty()).orElseGet(() -> UUID.randomUUID().toString());
        if (id.length() > MAX_ID_LENGTH) {
            throw MALFORMED.because("the ID of a rule has at most " + MAX_ID_LENGTH + " characters");
        }
        LifecycleRule rule = new LifecycleRule(id, isFirst(xml.requireChild("Status"), "Enabled", "Disabled"),
                filter(xml), xml.child("Expiration").map(LifecycleReader::current).orElse(Current.NEVER),
                xml.child("NoncurrentVersionExpiration").map(LifecycleReader::noncurrent).orElse(Noncurrent.NEVER),
                xml.child("AbortIncompleteMultipartUpload").map(abort ->
                        count(abort.requireOnly("DaysAfterInitiation").requireChild("DaysAfterInitiation"))));
        if (!rule.expiresVersions() && rule.uploadDays().isEmpty()) {
            throw S3Error.INVALID_REQUEST.because("A rule needs at least one action.");
        }
        if (!rule.filter().isOnlyPrefix()
                && (rule.uploadDays().isPresent() || rule.current().removesMarkers().orElse(false))) {
            throw S3Error.INVALID_REQUEST.because("Uploads and delete markers have neither tags nor a size.");
        }
        return rule;
    }

    private static Filter filter(XmlElement rule) {
        if (rule.child("Prefix").isPresent() == rule.child("Filter").isPresent()) {
            throw S3Error.MALFORMED_XML.because("A rule needs either a Filter, which may be empty, or a Prefix.");
        }
        if (rule.child("Prefix").isPresent()) {
            return new Filter(prefix(rule), true, Map.of(), Optional.empty(), Optional.empty());
        }
        XmlElement outer = rule.requireChild("Filter");
        XmlElement conditions = outer.child("And").isPresent() ? outer.requireOnly("And").requireChild("And") : outer;
        conditions.requireOnly("Prefix", "Tag", "ObjectSizeGreaterThan", "ObjectSizeLessThan");
        if (!conditions.text().isBlank()) {
            throw S3Error.MALFORMED_XML.because("The text of a filter belongs in a Prefix.");
        }
        Filter filter = new Filter(prefix(conditions), false, Tagging.ofFilter(conditions),
                conditions.child("ObjectSizeGreaterThan").map(size -> number(size, 0, Long.MAX_VALUE)),
                conditions.child("ObjectSizeLessThan").map(size -> number(size, 1, Long.MAX_VALUE)));
        if (filter.largerThan().orElse(0L) >= filter.smallerThan().orElse(Long.MAX_VALUE)) {
            throw S3Error.INVALID_REQUEST.because("ObjectSizeLessThan must exceed ObjectSizeGreaterThan.");
        }
        return filter;
    }

    private static Optional<String> prefix(XmlElement parent) {
        Optional<String> prefix = text(parent, "Prefix");
        if (prefix.orElse("").getBytes(UTF_8).length > ObjectKey.MAX_BYTES) {
            throw MALFORMED.because("a prefix has at most " + ObjectKey.MAX_BYTES + " bytes");
        }
        return prefix;
    }

    private static Current current(XmlElement xml) {
        xml.requireOnly("Days", "Date", "ExpiredObjectDeleteMarker");
        Current current = new Current(xml.child("Days").map(LifecycleReader::count),
                text(xml, "Date").map(LifecycleReader::midnight),
                xml.child("ExpiredObjectDeleteMarker").map(flag -> isFirst(flag, "true", "false")));
        if (current.equals(Current.NEVER) || Stream.of(current.days(), current.date(),
                current.removesMarkers().filter(isOn -> isOn)).filter(Optional::isPresent).count() > 1) {
            throw S3Error.MALFORMED_XML.because("Expiration needs one of Days, Date and ExpiredObjectDeleteMarker.");
        }
        return current;
    }

    private static Noncurrent noncurrent(XmlElement xml) {
        xml.requireOnly("NoncurrentDays", "NewerNoncurrentVersions");
        Noncurrent noncurrent = new Noncurrent(xml.child("NoncurrentDays").map(LifecycleReader::count),
                xml.child("NewerNoncurrentVersions").map(LifecycleReader::count));
        if (noncurrent.equals(Noncurrent.NEVER)) {
            throw S3Error.MALFORMED_XML.because(xml.name() + " needs NoncurrentDays or NewerNoncurrentVersions.");
        }
        return noncurrent;
    }

    private static Optional<String> text(XmlElement parent, String name) {
        return parent.child(name).map(child -> child.requireOnly().text());
    }

    private static boolean isFirst(XmlElement xml, String first, String second) {
        if (!List.of(first, second).contains(xml.text().strip())) {
            throw S3Error.MALFORMED_XML.because(xml.name() + " must be " + first + " or " + second + ".");
        }
        return xml.text().strip().equals(first);
    }

    private static int count(XmlElement xml) {
        return (int) number(xml, 1, MAX_NUMBER);
    }

    private static long number(XmlElement xml, long min, long max) {
        long number;
        try {
            number = Long.parseLong(xml.text().strip());
        } catch (NumberFormatException _) {
            throw S3Error.MALFORMED_XML.because(xml.name() + " must be a whole number.");
        }
        if (number < min || number > max) {
            throw MALFORMED.because(xml.name() + " must be between " + min + " and " + max);
        }
        return number;
    }

    private static Instant midnight(String text) {
        Matcher date = MIDNIGHT.matcher(text.strip());
        try {
            return LocalDate.parse(date.matches() ? date.group(1) : "").atStartOfDay(ZoneOffset.UTC).toInstant();
        } catch (DateTimeParseException _) {
            throw MALFORMED.because("a Date must be a midnight in UTC, such as 2030-01-01T00:00:00Z");
        }
    }
}
