package apidrive.api.s3;

import static apidrive.common.problem.Problem.BUCKET_NOT_FOUND;
import static apidrive.common.problem.Problem.FORBIDDEN;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.api.s3.request.IamActions;
import apidrive.api.s3.request.Operation;
import apidrive.api.s3.request.S3Request;
import apidrive.common.name.BucketName;
import apidrive.directory.base.identity.FormerNames;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.BucketAction;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.access.BucketNames;
import apidrive.directory.features.access.Denial;
import apidrive.directory.features.access.PolicyCondition;
import apidrive.directory.features.access.SessionPolicy;
import apidrive.directory.people.credential.AccessKeys;
import apidrive.drive.Drive;

/**
 * Decides whose bucket a request means: that of the key's space if there is one, and otherwise the one that has
 * claimed the name. There the caller is a guest, and has only the operations that {@link #action} lists. Then
 * checks the bucket's denials, which come with the lookup of its name.
 */
record BucketResolver(S3Storage storage, S3Request request, Caller sender, PolicyCondition.Request facts,
        Function<Caller, Drive> drives) {
    /** No denial applies to these for an owner's key without a limit, so that a mistake can be undone. */
    private static final Set<Operation> ON_POLICY =
            Set.of(Operation.GET_BUCKET_POLICY, Operation.PUT_BUCKET_POLICY, Operation.DELETE_BUCKET_POLICY);
    private static final Pattern OF_OWNERS = Pattern.compile("x-amz-(object-lock-|bypass-governance-).*");

    /** The space of a bucket, the sender's drive there, and the denials of its policy. */
    record Target(String space, Drive drive, List<Denial> denials) {
    }

    /**
     * Returns the target of the request's address. Throws FORBIDDEN if the action is denied or a guest lacks it, and
     * BUCKET_NOT_FOUND for a guest's signed write, unless it names the owner or its account has accepted the bucket.
     * The keys of DeleteObjects each need {@link #requireNotDenied}.
     */
    Target target(Operation operation) {
        Optional<String> expected = owner("x-amz-expected-bucket-owner");
        // Programs ask whether their bucket exists, and otherwise create it. They must not find that of a stranger.
        boolean isOwn = operation == Operation.LIST_BUCKETS || operation == Operation.CREATE_BUCKET
                || operation == Operation.HEAD_BUCKET && expected.isEmpty() && ownSpace().isPresent();
        BucketNames.Meaning meaning = resolve(request.bucket(), expected, isOwn);
        Optional<BucketNames.Claim> claim = meaning.foreign();
        Target target = target(meaning, expected);
        boolean isExempt = ON_POLICY.contains(operation) && !caller().limit().isLimited();
        List<Denial> denials = isExempt ? List.of() : target.denials();
        if ((!denials.isEmpty() || sessionPolicy().isPresent()) && operation != Operation.DELETE_OBJECTS) {
            requireNotDenied(denials, IamActions.of(operation, request, request.parameter("versionId").isPresent()),
                    request.bucket(), request.key());
        }
        if (claim.isEmpty()) {
            return target;
        }
        BucketAction action = action(operation).orElseThrow(() ->
                FORBIDDEN.because("only the owner of this bucket can do this"));
        requireGuestRequest();
        if (operation == Operation.DELETE_OBJECTS) {
            storage.guests().requireAnywhere(claim.get(), action, target.drive().caller());
        } else {
            boolean hasPrefix = action.isListing() && operation != Operation.HEAD_BUCKET;
            String key = hasPrefix ? request.parameter("prefix").orElse("") : request.key();
            storage.guests().require(claim.get(), request.bucket(), key, action, target.drive().caller());
        }
        boolean isWrite = action == BucketAction.PUT_OBJECT || action == BucketAction.DELETE_OBJECT;
        if (isWrite && expected.isEmpty()) {
            sender.account().ifPresent(account -> requireAccepted(account, claim.get()));
        }
        return target;
    }

    /** Returns the target of the source of a copy. Throws FORBIDDEN if reading it is denied, or a guest may not. */
    Target source(String bucket, String key, boolean hasVersionId) {
        Optional<String> expected = owner("x-amz-source-expected-bucket-owner");
        BucketNames.Meaning meaning = resolve(bucket, expected, false);
        Target target = target(meaning, expected);
        requireNotDenied(target.denials(), IamActions.of(Operation.GET_OBJECT, hasVersionId), bucket, key);
        meaning.foreign().ifPresent(claim ->
                storage.guests().require(claim, bucket, key, reading(hasVersionId), target.drive().caller()));
        return target;
    }

    /**
     * Throws FORBIDDEN if the denials, or the policy of a temporary key, forbid one of these actions on a key, or, if
     * that is empty, on the bucket.
     */
    void requireNotDenied(List<Denial> denials, Stream<String> actions, String bucket, String key) {
        actions.forEach(action -> {
            if (!sessionPolicy().stream().allMatch(policy -> policy.allows(action, bucket, key, facts))) {
                throw FORBIDDEN.because("the session policy of this temporary key does not allow " + action + " here");
            }
            denials.forEach(denial -> denial.requireAllowed(action, key, facts));
        });
    }

    private Optional<SessionPolicy> sessionPolicy() {
        return request.signer().flatMap(AccessKeys.Key::policy);
    }

    private Optional<String> owner(String header) {
        return request.header(header)
                .map(request.identity().map(Identity::formerNames).orElse(FormerNames.NONE)::present);
    }

    private Optional<BucketAction> action(Operation operation) {
        return Optional.ofNullable(switch (operation) {
            case GET_BUCKET_LOCATION -> BucketAction.GET_BUCKET_LOCATION;
            case HEAD_BUCKET, LIST_OBJECTS -> BucketAction.LIST_BUCKET;
            case LIST_OBJECT_VERSIONS -> BucketAction.LIST_BUCKET_VERSIONS;
            case GET_OBJECT, HEAD_OBJECT, GET_OBJECT_ATTRIBUTES -> reading(request.parameter("versionId").isPresent());
            case PUT_OBJECT, COPY_OBJECT, CREATE_MULTIPART_UPLOAD, UPLOAD_PART, UPLOAD_PART_COPY,
                    COMPLETE_MULTIPART_UPLOAD -> BucketAction.PUT_OBJECT;
            case DELETE_OBJECT, DELETE_OBJECTS -> BucketAction.DELETE_OBJECT;
            case LIST_MULTIPART_UPLOADS -> BucketAction.LIST_UPLOADS;
            case LIST_PARTS -> BucketAction.LIST_PARTS;
            case ABORT_MULTIPART_UPLOAD -> BucketAction.ABORT_UPLOAD;
            default -> null;
        });
    }

    private static BucketAction reading(boolean hasVersionId) {
        return hasVersionId ? BucketAction.GET_OBJECT_VERSION : BucketAction.GET_OBJECT;
    }

    private void requireGuestRequest() {
        if (request.headers().keySet().stream().anyMatch(OF_OWNERS.asMatchPredicate())) {
            throw FORBIDDEN.because("only the owner of this bucket can set or bypass an object lock");
        }
        if (request.identity().isEmpty()
                && request.parameters().keySet().stream().anyMatch(name -> name.startsWith("response-"))) {
            throw FORBIDDEN.because("only a signed request can replace the headers of its answer");
        }
    }

    /** Returns the bucket that the name means. With {@code isOwn}, that is never one of another space. */
    private BucketNames.Meaning resolve(String bucket, Optional<String> expectedOwner, boolean isOwn) {
        Optional<String> own = ownSpace();
        if (isOwn || own.isPresent() && (own.equals(expectedOwner) || caller().limit().isLimited())) {
            return new BucketNames.Meaning(Optional.empty(), own.filter(_ -> !isOwn || BucketName.isUsable(bucket))
                    .map(space -> storage.names().resolve(bucket, space).ownDenials()).orElse(List.of()));
        }
        if (own.isPresent() && expectedOwner.isEmpty()) {
            return storage.names().resolve(bucket, own.get());
        }
        return new BucketNames.Meaning(storage.names().find(bucket)
                .filter(claim -> expectedOwner.stream().allMatch(claim.spaceName()::equals)), List.of());
    }

    private void requireAccepted(UUID account, BucketNames.Claim claim) {
        if (!storage.accepted().contains(account, claim)) {
            throw BUCKET_NOT_FOUND.because("you have no bucket of this name; to write to that of " + claim.spaceName()
                    + ", accept it under Apps and keys on your account page, or send x-amz-expected-bucket-owner");
        }
    }

    private Target target(BucketNames.Meaning meaning, Optional<String> expectedOwner) {
        if (meaning.foreign().isPresent()) {
            BucketNames.Claim claim = meaning.foreign().get();
            return new Target(claim.spaceName(), drives.apply(claim.guest(caller(), facts)), claim.denials());
        }
        String space = ownSpace().orElseThrow(() -> FORBIDDEN.because(
                "this is no public bucket; sign the request with an access key from your account page"));
        if (expectedOwner.filter(name -> !name.equals(space)).isPresent()) {
            throw FORBIDDEN.because("the expected owner has no bucket of this name that is open to you");
        }
        return new Target(space, drives.apply(caller()), meaning.ownDenials());
    }

    /** The space of an access key: that of its account, or of a group. */
    static String spaceOf(Identity key) {
        return key.limit().path().map(FilePath::space).orElse(key.name());
    }

    /** Empty for an anonymous request. */
    private Optional<String> ownSpace() {
        return request.identity().map(BucketResolver::spaceOf);
    }

    /** S3 addresses only the key's space, so a key for that whole space needs no further limit. */
    private Caller caller() {
        return sender.limit().isWholeSpace() ? sender.withoutLimit() : sender;
    }
}
