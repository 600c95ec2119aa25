package apidrive.api.s3;

import static apidrive.api.s3.format.S3Error.MALFORMED_XML;
import static apidrive.directory.protocols.s3.DefaultRetention.DAYS_PER_YEAR;
import static jakarta.servlet.http.HttpServletResponse.SC_OK;

import java.util.Optional;

import apidrive.api.s3.convert.LockHeaders;
import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.format.S3Xml;
import apidrive.common.xml.XmlElement;
import apidrive.directory.files.version.ObjectLock;
import apidrive.directory.protocols.s3.BucketLocks;
import apidrive.directory.protocols.s3.DefaultRetention;
import apidrive.http.Answer;

/** Answers for the object lock of a bucket, and for the retention and the legal hold of a version. */
record LockOperations(S3Storage storage, S3Call call) {
    private static final String CONFIGURATION = "ObjectLockConfiguration";
    private static final String ENABLED = "Enabled";

    Answer getConfiguration() {
        BucketLocks.Configuration configuration = storage.bucketLocks().get(call.space(), call.bucket(), call.caller())
                .orElseThrow(() -> S3Error.NO_LOCK_OF_BUCKET.because("The bucket has no object lock."));
        XmlElement root = S3Xml.root(CONFIGURATION).add("ObjectLockEnabled", ENABLED);
        configuration.defaultRetention().ifPresent(rule -> root.add(XmlElement.of("Rule").add(describe(rule))));
        return call.answer(root);
    }

    Answer putConfiguration() {
        XmlElement root = call.xml(CONFIGURATION).requireOnly("ObjectLockEnabled", "Rule");
        if (!text(root, "ObjectLockEnabled").equals(ENABLED)) {
            throw MALFORMED_XML.because("ObjectLockEnabled must be Enabled.");
        }
        storage.bucketLocks().set(call.space(), call.bucket(), call.caller(),
                new BucketLocks.Configuration(root.child("Rule").map(LockOperations::defaultRetention)));
        return Answer.of(SC_OK);
    }

    Answer getRetention() {
        ObjectLock.Retention retention = lock().retention()
                .orElseThrow(() -> S3Error.NO_LOCK_OF_VERSION.because("The version has no retention."));
        return call.answer(S3Xml.root("Retention").add("Mode", retention.mode())
                .add("RetainUntilDate", retention.until()));
    }

    /** A document without a mode and a date removes the retention. */
    Answer putRetention() {
        XmlElement root = call.xml("Retention").requireOnly("Mode", "RetainUntilDate");
        String until = text(root, "RetainUntilDate");
        Optional<ObjectLock.Retention> retention = until.isEmpty() && text(root, "Mode").isEmpty() ? Optional.empty()
                : Optional.of(new ObjectLock.Retention(mode(root), LockHeaders.parseTime(until).orElseThrow(() ->
                        MALFORMED_XML.because("RetainUntilDate must be a time like 2030-01-31T12:00:00Z."))));
        storage.versionLocks().setRetention(call.key(), versionId(), call.caller(), retention,
                LockHeaders.bypassesGovernance(call.request()));
        return Answer.of(SC_OK);
    }

    Answer getLegalHold() {
        boolean isOn = lock().legalHold()
                .orElseThrow(() -> S3Error.NO_LOCK_OF_VERSION.because("The version has never had a legal hold."));
        return call.answer(S3Xml.root("LegalHold").add("Status", LockHeaders.status(isOn)));
    }

    Answer putLegalHold() {
        boolean isOn = LockHeaders.parseStatus(text(call.xml("LegalHold").requireOnly("Status"), "Status"))
                .orElseThrow(() -> MALFORMED_XML.because("Status must be ON or OFF."));
        storage.versionLocks().setLegalHold(call.key(), versionId(), call.caller(), isOn);
        return Answer.of(SC_OK);
    }

    private ObjectLock lock() {
        return storage.versionLocks().of(new ObjectReads(storage, call).find());
    }

    /** Returns the id of the version that the request means, or throws S3's error for a missing one. */
    private String versionId() {
        return new ObjectReads(storage, call).find().id();
    }

    private static XmlElement describe(DefaultRetention rule) {
        XmlElement element = XmlElement.of("DefaultRetention").add("Mode", rule.mode());
        return rule.isInYears() ? element.add("Years", rule.days() / DAYS_PER_YEAR) : element.add("Days", rule.days());
    }

    private static DefaultRetention defaultRetention(XmlElement rule) {
        XmlElement element = rule.requireOnly("DefaultRetention").requireChild("DefaultRetention")
                .requireOnly("Mode", "Days", "Years");
        boolean isInYears = element.child("Years").isPresent();
        String count = text(element, isInYears ? "Years" : "Days");
        if (isInYears && element.child("Days").isPresent() || !count.matches("-?\\d{1,10}")) {
            throw MALFORMED_XML.because("DefaultRetention needs a number either of Days or of Years.");
        }
        return new DefaultRetention(mode(element), Long.parseLong(count) * (isInYears ? DAYS_PER_YEAR : 1), isInYears);
    }

    private static ObjectLock.Mode mode(XmlElement parent) {
        return LockHeaders.parseMode(text(parent, "Mode"))
                .orElseThrow(() -> MALFORMED_XML.because("Mode must be GOVERNANCE or COMPLIANCE."));
    }

    private static String text(XmlElement parent, String child) {
        return parent.text(child).orElse("").strip();
    }
}
