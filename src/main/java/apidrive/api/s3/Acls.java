package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;
import static jakarta.servlet.http.HttpServletResponse.SC_OK;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import apidrive.api.s3.format.S3Xml;
import apidrive.api.s3.request.Features;
import apidrive.api.s3.request.S3Request;
import apidrive.common.xml.XmlElement;
import apidrive.directory.features.access.CannedAcl;
import apidrive.http.Answer;

/** Answers {@code ?acl} of a bucket or an object. Every ACL gives the owner full control, and equals a canned one. */
record Acls(S3Storage storage, S3Call call) {
    private static final String ROOT = "AccessControlPolicy";
    private static final String FULL_CONTROL = "FULL_CONTROL";
    private static final String ALL_USERS = "http://acs.amazonaws.com/groups/global/AllUsers";
    private static final String ACCOUNTS = "http://acs.amazonaws.com/groups/global/AuthenticatedUsers";
    private static final Map<CannedAcl, List<Grant>> GRANTS = Map.of(
            CannedAcl.PRIVATE, List.of(),
            CannedAcl.PUBLIC_READ, List.of(new Grant(ALL_USERS, "READ")),
            CannedAcl.PUBLIC_READ_WRITE, List.of(new Grant(ALL_USERS, "READ"), new Grant(ALL_USERS, "WRITE")),
            CannedAcl.AUTHENTICATED_READ, List.of(new Grant(ACCOUNTS, "READ")));

    /** {@code grantee} is the URI of a group, or the id of an account. */
    private record Grant(String grantee, String permission) {
    }

    /** Returns the ACL that a request gives to a new bucket or object. Throws MALFORMED. */
    static CannedAcl ofHeader(S3Request request) {
        return header(request).orElse(CannedAcl.PRIVATE);
    }

    Answer getOfBucket() {
        return answer(storage.access().get(call.space(), call.bucket(), call.caller()).acl());
    }

    Answer putOfBucket() {
        storage.access().setAcl(call.space(), call.bucket(), call.caller(), wanted());
        return Answer.of(SC_OK);
    }

    Answer getOfObject() {
        return answer(storage.keys().acl(call.key(), new ObjectReads(storage, call).find().id(), call.caller()));
    }

    Answer putOfObject() {
        storage.keys().setAcl(call.key(), new ObjectReads(storage, call).find().id(), call.caller(), wanted());
        return Answer.of(SC_OK);
    }

    private Answer answer(CannedAcl acl) {
        XmlElement grants = XmlElement.of("AccessControlList");
        for (Grant grant : GRANTS.getOrDefault(acl, List.of())) {
            grants.add(element(XmlElement.of("Grantee").add("URI", grant.grantee()), "Group", grant.permission()));
        }
        grants.add(element(call.owner("Grantee"), "CanonicalUser", FULL_CONTROL));
        return call.answer(S3Xml.root(ROOT).add(call.owner("Owner")).add(grants));
    }

    private static XmlElement element(XmlElement grantee, String type, String permission) {
        grantee.withAttribute("xmlns:xsi", "http://www.w3.org/2001/XMLSchema-instance")
                .withAttribute("xsi:type", type);
        return XmlElement.of("Grant").add(grantee).add("Permission", permission);
    }

    private CannedAcl wanted() {
        Optional<CannedAcl> canned = header(call.request());
        if (canned.isPresent() == call.document().length > 0) {
            throw MALFORMED.because("send either the header x-amz-acl or an " + ROOT);
        }
        return canned.orElseGet(this::ofDocument);
    }

    private CannedAcl ofDocument() {
        Set<Grant> others = call.xml(ROOT).requireOnly("Owner", "AccessControlList").requireChild("AccessControlList")
                .requireOnly("Grant").children("Grant").stream().map(Acls::grant)
                .filter(grant -> !grant.equals(new Grant(call.space(), FULL_CONTROL))).collect(Collectors.toSet());
        return GRANTS.keySet().stream().filter(acl -> Set.copyOf(GRANTS.get(acl)).equals(others)).findFirst()
                .orElseThrow(() -> Features.notImplemented("An ACL that equals no canned ACL"));
    }

    private static Grant grant(XmlElement grant) {
        XmlElement grantee = grant.requireChild("Grantee");
        return new Grant(grantee.text("URI").or(() -> grantee.text("ID")).orElse("").strip(),
                grant.requireChild("Permission").text().strip());
    }

    private static Optional<CannedAcl> header(S3Request request) {
        return request.header("x-amz-acl").filter(name -> !name.isEmpty()).map(CannedAcl::parse);
    }
}
