package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;
import static jakarta.servlet.http.HttpServletResponse.SC_NO_CONTENT;
import static jakarta.servlet.http.HttpServletResponse.SC_OK;

import apidrive.api.s3.format.S3Xml;
import apidrive.api.s3.request.Features;
import apidrive.common.xml.XmlElement;
import apidrive.http.Answer;

/** Answers {@code ?encryption}. As at Amazon, all objects are encrypted with AES-256, and a client cannot end that. */
record BucketEncryption(S3Storage storage, S3Call call) {
    private static final String ROOT = "ServerSideEncryptionConfiguration";
    private static final String DEFAULT = "ApplyServerSideEncryptionByDefault";

    Answer get() {
        requireBucket();
        return call.answer(S3Xml.root(ROOT).add(XmlElement.of("Rule")
                .add(XmlElement.of(DEFAULT).add("SSEAlgorithm", Features.AES256)).add("BucketKeyEnabled", false)));
    }

    Answer put() {
        requireBucket();
        XmlElement wanted = call.xml(ROOT).requireChild("Rule").requireChild(DEFAULT);
        Features.requireAes256(wanted.requireChild("SSEAlgorithm").text().strip());
        if (!wanted.text("KMSMasterKeyID").orElse("").isBlank()) {
            throw MALFORMED.because("with " + Features.AES256 + ", the server chooses the keys");
        }
        return Answer.of(SC_OK);
    }

    Answer delete() {
        requireBucket();
        return Answer.of(SC_NO_CONTENT);
    }

    private void requireBucket() {
        storage.buckets().get(call.space(), call.bucket(), call.caller());
    }
}
