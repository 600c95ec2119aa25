package apidrive.api.s3;

import static jakarta.servlet.http.HttpServletResponse.SC_OK;

import java.util.Optional;

import apidrive.api.s3.format.XmlElement;
import apidrive.api.s3.request.Features;
import apidrive.http.Answer;

/** Answers {@code ?acl} of a bucket or an object. The only ACL gives the owner full control. */
record Acls(S3Storage storage, S3Call call) {
    private static final String ROOT = "AccessControlPolicy";
    private static final String FULL_CONTROL = "FULL_CONTROL";

    Answer get() {
        requireTarget();
        XmlElement grantee = call.owner("Grantee")
                .withAttribute("xmlns:xsi", "http://www.w3.org/2001/XMLSchema-instance")
                .withAttribute("xsi:type", "CanonicalUser");
        return call.answer(XmlElement.root(ROOT).add(call.owner("Owner")).add(XmlElement.of("AccessControlList")
                .add(XmlElement.of("Grant").add(grantee).add("Permission", FULL_CONTROL))));
    }

    Answer put() {
        requireTarget();
        if (call.document().length > 0 && !call.xml(ROOT).requireChild("AccessControlList").children("Grant").stream()
                .allMatch(this::isFullControlOfOwner)) {
            throw Features.notImplemented("An ACL other than private");
        }
        return Answer.of(SC_OK);
    }

    private boolean isFullControlOfOwner(XmlElement grant) {
        return grant.requireChild("Grantee").text("ID").equals(Optional.of(call.space()))
                && grant.requireChild("Permission").text().equals(FULL_CONTROL);
    }

    private void requireTarget() {
        if (call.request().key().isEmpty()) {
            storage.buckets().get(call.space(), call.bucket(), call.caller());
        } else {
            new ObjectReads(storage, call).find();
        }
    }
}
