package apidrive.api.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;

import apidrive.directory.protocols.multipart.Multipart;
import apidrive.directory.protocols.s3.KeyVersion;
import apidrive.directory.protocols.s3.LifecycleRule.Expiry;
import apidrive.http.Answer;
import apidrive.http.HttpDate;

/** Tells a client when a lifecycle rule expires the object or the upload of its request. */
record ExpiryHeaders(S3Storage storage, S3Call call) {
    Answer add(Answer answer, KeyVersion version) {
        return storage.lifecycles().expiryOf(call.key().key(), version).map(expiry -> answer.with("x-amz-expiration",
                "expiry-date=\"%s\", rule-id=\"%s\"".formatted(HttpDate.of(expiry.at()), ruleId(expiry))))
                .orElse(answer);
    }

    Answer add(Answer answer, Multipart upload) {
        return storage.lifecycles().expiryOf(upload, call.caller()).map(expiry -> answer
                .with("x-amz-abort-date", HttpDate.of(expiry.at())).with("x-amz-abort-rule-id", ruleId(expiry)))
                .orElse(answer);
    }

    private static String ruleId(Expiry expiry) {
        return URLEncoder.encode(expiry.ruleId(), UTF_8).replace("+", "%20");
    }
}
