package apidrive.directory.features.access;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.directory.features.access.PolicyJson.refusal;
import static apidrive.directory.features.access.PolicyJson.required;
import static apidrive.directory.features.access.PolicyJson.texts;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;

/** A statement of a bucket policy with the Effect Deny. It applies to every S3 client, also to the owner. */
public final class Denial {
    private final List<Wildcard> actions;
    /** Without the bucket's name: they match an empty text for the bucket, and {@code /key} for an object. */
    private final List<Wildcard> resources;
    private final List<PolicyCondition> conditions;

    private Denial(Map<String, Object> statement) {
        Object principal = required(statement, "Principal");
        if (!"*".equals(principal) && !(principal instanceof Document named && named.members().size() == 1
                && texts(named.members().getOrDefault("AWS", "")).contains("*"))) {
            throw refusal("the Principal of a Deny must be *; to keep one account out, do not allow it");
        }
        actions = texts(required(statement, "Action")).stream().map(LowerCase::of).map(Wildcard::new).toList();
        resources = texts(required(statement, "Resource")).stream()
                .map(arn -> new Wildcard(arn.replaceFirst("^arn:aws:s3:::(\\*$)?[^/]*", "$1"))).toList();
        conditions = statement.containsKey("Condition") ? PolicyCondition.read(statement.get("Condition")) : List.of();
    }

    /** Returns the denials of a policy, whichever bucket it names. Throws MALFORMED_POLICY. */
    public static List<Denial> ofPolicy(String policy) {
        return BucketPolicy.statements(policy).stream().filter(BucketPolicy::isDeny).map(Denial::new).toList();
    }

    /** Throws FORBIDDEN if it denies an action such as {@code s3:GetObject} on a key; an empty one is the bucket. */
    public void requireAllowed(String action, String key, PolicyCondition.Request request) {
        String resource = key.isEmpty() ? "" : "/" + key;
        if (PolicyCondition.allHold(conditions, request) && names(action)
                && resources.stream().anyMatch(pattern -> pattern.matches(resource))) {
            throw FORBIDDEN.because("the policy of this bucket denies " + action + " to this request"
                    + (conditions.isEmpty() ? "" : ", which came " + request.origin()));
        }
    }

    /** Throws MALFORMED_POLICY if a part of it could never apply, given all actions on buckets and on objects. */
    public void requireEffect(Set<String> onBucket, Set<String> onObjects) {
        for (Wildcard action : actions) {
            if (Stream.concat(onBucket.stream(), onObjects.stream()).map(LowerCase::of).noneMatch(action::matches)) {
                throw refusal("the Action '" + action.pattern() + "' is misspelt, or this drive does not have it");
            }
        }
        boolean hasBucket = resources.stream().anyMatch(resource -> resource.matches(""));
        boolean hasObjects = resources.stream().anyMatch(resource -> !resource.pattern().isEmpty());
        if (!(hasBucket && onBucket.stream().anyMatch(this::names))
                && !(hasObjects && onObjects.stream().anyMatch(this::names))) {
            throw refusal("no Action of a Deny applies to its Resource; that of objects ends in /KEY or /*");
        }
        if (conditions.stream().map(PolicyCondition::operator).anyMatch(PolicyCondition::isOnPrefix)
                && !(hasBucket && (names("s3:ListBucket") || names("s3:ListBucketVersions")))) {
            throw refusal("only s3:ListBucket and s3:ListBucketVersions on the bucket have an s3:prefix");
        }
    }

    private boolean names(String action) {
        return actions.stream().anyMatch(pattern -> pattern.matches(LowerCase.of(action)));
    }
}
