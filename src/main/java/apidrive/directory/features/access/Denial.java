package apidrive.directory.features.access;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.directory.features.access.PolicyJson.refusal;
import static apidrive.directory.features.access.PolicyJson.required;
import static apidrive.directory.features.access.PolicyJson.texts;

import java.util.List;
import java.util.Map;
import java.util.Set;

import apidrive.common.wire.Document;
import com.google.common.collect.Sets;

/** A statement of a bucket policy with the Effect Deny. It applies to every S3 client, also to the owner. */
public final class Denial {
    /** Its resources lack the bucket's name: they match {@code ""} for the bucket, and {@code /key} for an object. */
    private final PolicyStatement statement;

    private Denial(Map<String, Object> members) {
        Object principal = required(members, "Principal");
        if (!"*".equals(principal) && !(principal instanceof Document named && named.members().size() == 1
                && texts(named.members().getOrDefault("AWS", "")).contains("*"))) {
            throw refusal("the Principal of a Deny must be *; to keep one account out, do not allow it");
        }
        statement = PolicyStatement.read(members, arn -> arn.replaceFirst("^arn:aws:s3:::(\\*$)?[^/]*", "$1"));
    }

    /** Returns the denials of a policy, whichever bucket it names. Throws MALFORMED_POLICY. */
    public static List<Denial> ofPolicy(String policy) {
        return BucketPolicy.statements(policy).stream().filter(BucketPolicy::isDeny).map(Denial::new).toList();
    }

    /** Throws FORBIDDEN if it denies an action such as {@code s3:GetObject} on a key; an empty one is the bucket. */
    public void requireAllowed(String action, String key, PolicyCondition.Request request) {
        if (statement.applies(action, key.isEmpty() ? "" : "/" + key, request)) {
            throw FORBIDDEN.because("the policy of this bucket denies " + action + " to this request"
                    + (statement.conditions().isEmpty() ? "" : ", which came " + request.origin()));
        }
    }

    /** Throws MALFORMED_POLICY if a part of it could never apply, given all actions on buckets and on objects. */
    public void requireEffect(Set<String> onBucket, Set<String> onObjects) {
        statement.requireKnownActions(Sets.union(onBucket, onObjects));
        boolean hasBucket = statement.hasResource("");
        boolean hasObjects = statement.resources().stream().anyMatch(resource -> !resource.pattern().isEmpty());
        if (!(hasBucket && onBucket.stream().anyMatch(statement::hasAction))
                && !(hasObjects && onObjects.stream().anyMatch(statement::hasAction))) {
            throw refusal("no Action of a Deny applies to its Resource; that of objects ends in /KEY or /*");
        }
        boolean hasListing =
                hasBucket && (statement.hasAction("s3:ListBucket") || statement.hasAction("s3:ListBucketVersions"));
        if (!hasListing && statement.conditions().stream().map(PolicyCondition::operator)
                .anyMatch(PolicyCondition::isOnPrefix)) {
            throw refusal("only s3:ListBucket and s3:ListBucketVersions on the bucket have an s3:prefix");
        }
    }
}
