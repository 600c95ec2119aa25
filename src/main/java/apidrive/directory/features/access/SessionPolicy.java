package apidrive.directory.features.access;

import static apidrive.directory.features.access.PolicyJson.refusal;
import static apidrive.directory.features.access.PolicyJson.required;
import static apidrive.directory.features.access.PolicyJson.texts;

import java.util.List;
import java.util.Map;
import java.util.Set;

import apidrive.common.text.LowerCase;

/**
 * Limits a temporary key: as in AWS IAM, a statement must allow each action, and none may deny it. It never adds a
 * right. It is not a {@link apidrive.directory.base.right.CredentialLimit}, because that needs an existing folder,
 * and a catalogue asks for the key to a table before the table has a file.
 */
public final class SessionPolicy {
    private static final String ARN = "arn:aws:s3:::";

    private record Statement(boolean isDeny, List<Wildcard> actions, List<Wildcard> resources,
            List<PolicyCondition> conditions) {
        boolean applies(String action, String resource, PolicyCondition.Request request) {
            return actions.stream().anyMatch(pattern -> pattern.matches(action))
                    && resources.stream().anyMatch(pattern -> pattern.matches(resource))
                    && PolicyCondition.allHold(conditions, request);
        }
    }

    private final List<Statement> statements;

    private SessionPolicy(List<Statement> statements) {
        this.statements = statements;
    }

    /** Reads a policy in the grammar of a bucket policy, without Principal. Throws MALFORMED_POLICY. */
    public static SessionPolicy read(String text) {
        return new SessionPolicy(BucketPolicy.statements(text).stream().map(SessionPolicy::statement).toList());
    }

    /** Whether it allows an action such as {@code s3:GetObject} on a key, or, if that is empty, on the bucket. */
    public boolean allows(String action, String bucket, String key, PolicyCondition.Request request) {
        String resource = ARN + bucket + (key.isEmpty() ? "" : "/" + key);
        List<Statement> applying =
                statements.stream().filter(one -> one.applies(LowerCase.of(action), resource, request)).toList();
        return !applying.isEmpty() && applying.stream().noneMatch(Statement::isDeny);
    }

    /** Throws MALFORMED_POLICY if a Deny is not about these actions of S3. An unknown Allow just allows nothing. */
    public void requireKnownDenials(Set<String> known) {
        for (Statement denial : statements.stream().filter(Statement::isDeny).toList()) {
            if (!denial.actions.stream().allMatch(one -> known.stream().map(LowerCase::of).anyMatch(one::matches))
                    || !denial.resources.stream().map(Wildcard::pattern)
                            .allMatch(text -> text.equals("*") || text.startsWith(ARN))) {
                throw refusal("a Deny has an Action that this drive does not have, or a Resource without " + ARN);
            }
        }
    }

    private static Statement statement(Map<String, Object> members) {
        if (members.containsKey("Principal")) {
            throw refusal("a session policy has no Principal");
        }
        return new Statement(BucketPolicy.isDeny(members),
                texts(required(members, "Action")).stream().map(LowerCase::of).map(Wildcard::new).toList(),
                texts(required(members, "Resource")).stream().map(Wildcard::new).toList(),
                members.containsKey("Condition") ? PolicyCondition.read(members.get("Condition")) : List.of());
    }
}
