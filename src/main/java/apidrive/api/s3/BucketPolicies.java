package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.MALFORMED_POLICY;
import static jakarta.servlet.http.HttpServletResponse.SC_NO_CONTENT;
import static jakarta.servlet.http.HttpServletResponse.SC_OK;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.format.S3Xml;
import apidrive.api.s3.request.IamActions;
import apidrive.common.wire.Format;
import apidrive.common.xml.XmlElement;
import apidrive.directory.features.access.AccessControls;
import apidrive.directory.features.access.BucketAccess;
import apidrive.directory.features.access.Denial;
import apidrive.http.Answer;

/** Answers for the policy of a bucket, its public access block, and its ownership controls. */
record BucketPolicies(S3Storage storage, S3Call call) {
    private static final String BLOCK = "PublicAccessBlockConfiguration";
    private static final String[] BLOCK_FLAGS =
            {"BlockPublicAcls", "IgnorePublicAcls", "BlockPublicPolicy", "RestrictPublicBuckets"};
    private static final String OWNERSHIP = "OwnershipControls";

    /** Returns a value of ObjectOwnership. Throws MALFORMED. */
    static String ownership(String text) {
        if (!AccessControls.OWNERSHIPS.contains(text)) {
            throw MALFORMED.because("the object ownership must be one of " + AccessControls.OWNERSHIPS);
        }
        return text;
    }

    Answer getPolicy() {
        String policy = settings().policy()
                .orElseThrow(() -> S3Error.NO_SUCH_BUCKET_POLICY.because("The bucket has no policy."));
        return Answer.of(SC_OK).body(Format.JSON_TYPE, policy.getBytes(UTF_8));
    }

    Answer putPolicy() {
        String policy = new String(call.document(), UTF_8);
        if (!Arrays.equals(policy.getBytes(UTF_8), call.document())) {
            throw MALFORMED_POLICY.because("the policy is not in UTF-8");
        }
        Denial.ofPolicy(policy).forEach(denial -> denial.requireEffect(IamActions.all(false), IamActions.all(true)));
        return setPolicy(Optional.of(policy));
    }

    Answer deletePolicy() {
        return setPolicy(Optional.empty());
    }

    Answer getStatus() {
        return call.answer(S3Xml.root("PolicyStatus").add("IsPublic", settings().isPublic()));
    }

    Answer getBlock() {
        AccessControls.Block block = settings().controls().block().orElseThrow(() ->
                S3Error.NO_SUCH_PUBLIC_ACCESS_BLOCK.because("The bucket has no public access block."));
        return call.answer(S3Xml.root(BLOCK).add(BLOCK_FLAGS[0], block.blocksAcls())
                .add(BLOCK_FLAGS[1], block.ignoresAcls()).add(BLOCK_FLAGS[2], block.blocksPolicy())
                .add(BLOCK_FLAGS[3], block.restrictsPolicy()));
    }

    Answer putBlock() {
        XmlElement root = call.xml(BLOCK).requireOnly(BLOCK_FLAGS);
        List<Boolean> flags = Arrays.stream(BLOCK_FLAGS).map(name -> flag(root, name)).toList();
        storage.access().setBlock(call.space(), call.bucket(), call.caller(),
                Optional.of(new AccessControls.Block(flags.get(0), flags.get(1), flags.get(2), flags.get(3))));
        return Answer.of(SC_OK);
    }

    Answer deleteBlock() {
        storage.access().setBlock(call.space(), call.bucket(), call.caller(), Optional.empty());
        return Answer.of(SC_NO_CONTENT);
    }

    Answer getOwnership() {
        String ownership = settings().controls().ownership().orElseThrow(() ->
                S3Error.OWNERSHIP_CONTROLS_NOT_FOUND.because("The bucket has no ownership controls."));
        return call.answer(S3Xml.root(OWNERSHIP).add(XmlElement.of("Rule").add("ObjectOwnership", ownership)));
    }

    Answer putOwnership() {
        String text = call.xml(OWNERSHIP).requireOnly("Rule").requireChild("Rule").requireOnly("ObjectOwnership")
                .requireChild("ObjectOwnership").text().strip();
        storage.access().setOwnership(call.space(), call.bucket(), call.caller(), Optional.of(ownership(text)));
        return Answer.of(SC_OK);
    }

    Answer deleteOwnership() {
        storage.access().setOwnership(call.space(), call.bucket(), call.caller(), Optional.empty());
        return Answer.of(SC_NO_CONTENT);
    }

    private Answer setPolicy(Optional<String> policy) {
        storage.access().setPolicy(call.space(), call.bucket(), call.caller(), policy);
        storage.names().forgetDenials();
        return Answer.of(SC_NO_CONTENT);
    }

    private BucketAccess.Settings settings() {
        return storage.access().get(call.space(), call.bucket(), call.caller());
    }

    private static boolean flag(XmlElement root, String name) {
        String text = root.text(name).orElse("false").strip();
        if (!text.matches("(?i)true|false")) {
            throw S3Error.MALFORMED_XML.because(name + " must be true or false.");
        }
        return Boolean.parseBoolean(text);
    }
}
