package apidrive.directory.features.access;

import static apidrive.directory.features.access.PolicyJson.refusal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Limits a temporary key: as in AWS IAM, a statement must allow each action, and none may deny it. It never adds a
 * right. It is not a {@link apidrive.directory.base.right.CredentialLimit}, because that needs an existing folder,
 * and a catalogue asks for the key to a table before the table has a file.
 */
public final class SessionPolicy {
    private static final String ARN = "arn:aws:s3:::";

    private final List<PolicyStatement> allows = new ArrayList<>();
    private final List<PolicyStatement> denials = new ArrayList<>();

    private SessionPolicy(String text) {
        for (Map<String, Object> members : BucketPolicy.statements(text)) {
            if (members.containsKey("Principal")) {
                throw refusal("a session policy has no Principal");
            }
            (BucketPolicy.isDeny(members) ? denials : allows).add(PolicyStatement.read(members, arn -> arn));
        }
    }

    /** Reads a policy in the grammar of a bucket policy, without Principal. Throws MALFORMED_POLICY. */
    public static SessionPolicy read(String text) {
        return new SessionPolicy(text);
    }

    /** Whether it allows an action such as {@code s3:GetObject} on a key, or, if that is empty, on the bucket. */
    public boolean allows(String action, String bucket, String key, PolicyCondition.Request request) {
        String resource = ARN + bucket + (key.isEmpty() ? "" : "/" + key);
        Predicate<PolicyStatement> applies = statement -> statement.applies(action, resource, request);
        return allows.stream().anyMatch(applies) && denials.stream().noneMatch(applies);
    }

    /** Throws MALFORMED_POLICY if a Deny is not about these actions of S3. An unknown Allow just allows nothing. */
    public void requireKnownDenials(Set<String> known) {
        for (PolicyStatement denial : denials) {
            denial.requireKnownActions(known);
            for (Wildcard resource : denial.resources()) {
                if (!resource.pattern().equals("*") && !resource.pattern().startsWith(ARN)) {
                    throw refusal("the Resource '" + resource.pattern() + "' of a Deny does not begin with " + ARN);
                }
            }
        }
    }
}
