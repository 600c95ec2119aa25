package apidrive.api.s3;

import static jakarta.servlet.http.HttpServletResponse.SC_NO_CONTENT;
import static jakarta.servlet.http.HttpServletResponse.SC_OK;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;

import apidrive.api.s3.convert.CorsRule;
import apidrive.api.s3.format.S3Error;
import apidrive.directory.protocols.s3.BucketSettings;
import apidrive.http.Answer;

/** Answers {@code ?cors}. */
record BucketCors(S3Storage storage, S3Call call) {
    Answer get() {
        String stored = storage.settings().get(call.space(), call.bucket(), call.caller(), BucketSettings.Name.CORS)
                .orElseThrow(() -> S3Error.NO_SUCH_CORS_CONFIGURATION.because("The bucket has no CORS rules."));
        return call.answer(CorsRule.document(CorsRule.parse(stored.getBytes(UTF_8))));
    }

    Answer put() {
        set(Optional.of(CorsRule.document(CorsRule.parse(call.document())).toXml()));
        return Answer.of(SC_OK);
    }

    Answer delete() {
        set(Optional.empty());
        return Answer.of(SC_NO_CONTENT);
    }

    private void set(Optional<String> document) {
        storage.settings().set(call.space(), call.bucket(), call.caller(), BucketSettings.Name.CORS, document);
    }
}
