package apidrive.api.s3;

import static apidrive.common.problem.Problem.BUCKET_NOT_FOUND;
import static jakarta.servlet.http.HttpServletResponse.SC_OK;
import static jakarta.servlet.http.HttpServletResponse.SC_SERVICE_UNAVAILABLE;

import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.regex.Pattern;

import apidrive.api.s3.convert.ErrorAnswers;
import apidrive.api.s3.request.Features;
import apidrive.api.s3.request.Operation;
import apidrive.api.s3.request.RecentKeys;
import apidrive.api.s3.request.RequestHead;
import apidrive.api.s3.request.S3Address;
import apidrive.api.s3.request.S3Request;
import apidrive.api.s3.request.Signatures;
import apidrive.api.s3.request.VerifiedBody;
import apidrive.api.s3.sts.SecurityTokenService;
import apidrive.api.s3.sts.TemporaryKeys;
import apidrive.common.config.ProtocolName;
import apidrive.common.name.BucketName;
import apidrive.common.problem.ProblemException;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.access.PolicyCondition;
import apidrive.directory.people.credential.AccessKeys;
import apidrive.directory.people.credential.ConfiguredKey;
import apidrive.http.Answer;
import apidrive.http.Bodies;
import apidrive.http.Drives;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Authenticator;
import apidrive.http.route.Protocol;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** The S3 protocol: authenticates each request, and runs its operation. Thread-safe. */
public final class S3Protocol implements Protocol {
    private static final int MAX_DOCUMENT_BYTES = 3 << 20;  // enough for 10,000 parts with SHA-256 checksums
    /** What {@code mc ready} and the health checks of compose files for MinIO ask, without a signature. */
    private static final Pattern HEALTH = Pattern.compile("/minio/health/(live|ready|cluster)");

    private final Drives drives;
    private final S3Storage storage;
    private final AccessKeys keys;
    private final TemporaryKeys temporaryKeys;
    private final Signatures signatures;
    private final RecentKeys recentKeys;
    private final Signatures ofRecentKeys;
    private final Authenticator authenticator;
    private final Optional<String> domain;
    private final InstantSource clock;
    private final BooleanSupplier isReady;

    /** {@code domain} is the setting APIDRIVE_S3_DOMAIN; {@code isReady} is the readiness check of the node. */
    public S3Protocol(Drives drives, S3Storage storage, AccessKeys keys, Optional<ConfiguredKey> configured,
            TemporaryKeys temporaryKeys, Authenticator authenticator, Optional<String> domain, InstantSource clock,
            BooleanSupplier isReady) {
        this.drives = drives;
        this.storage = storage;
        this.keys = keys;
        this.temporaryKeys = temporaryKeys;
        Function<String, Optional<AccessKeys.Key>> byId =
                id -> configured.flatMap(key -> key.find(id)).or(() -> keys.find(id));
        this.signatures = new Signatures((id, token) -> temporaryKeys.find(id, token, byId), clock);
        this.recentKeys = new RecentKeys(byId);
        this.ofRecentKeys = new Signatures((id, token) -> temporaryKeys.find(id, token, recentKeys::find), clock);
        this.authenticator = authenticator;
        this.domain = domain;
        this.clock = clock;
        this.isReady = isReady;
    }

    @Override
    public ProtocolName name() {
        return ProtocolName.S3;
    }

    /** A signed request needs no claim. */
    @Override
    public boolean claims(String method, String path) {
        return (method.equals("GET") || method.equals("HEAD")) && HEALTH.matcher(path).matches();
    }

    @Override
    public Answer answer(HttpServletRequest request, String path) {
        return Answer.writtenBy(response -> respond(request, response));
    }

    @Override
    public Answer refusal(RuntimeException cause, HttpServletRequest request) {
        return new CrossOrigin(request).expose(ErrorAnswers.of(cause, request));
    }

    private void respond(HttpServletRequest http, HttpServletResponse response) throws IOException {
        response.setHeader(ErrorAnswers.REQUEST_ID, ErrorAnswers.newRequestId());
        CrossOrigin cors = new CrossOrigin(http);
        SlowAnswer slow = new SlowAnswer(http, response, cors);
        Answer answer;
        try {
            answer = answer(http, cors, slow);
        } catch (IOException | RuntimeException e) {
            answer = ErrorAnswers.of(e, http);
        }
        slow.finish(answer);
    }

    private Answer answer(HttpServletRequest http, CrossOrigin cors, SlowAnswer slow) throws IOException {
        RequestHead head = RequestHead.of(http, S3Address.of(http, domain));
        if (head.method().equals("OPTIONS")) {
            cors.readRules(storage, signatures.namedInUrl(head), head.bucket());
            return cors.preflight();
        }
        if (Signatures.isForSts(http)) {
            byte[] body =
                    Bodies.read(http.getInputStream(), Bodies.contentLength(http), SecurityTokenService.MAX_BYTES);
            AccessKeys.Key key = signatures.checkForSts(head, body);
            keys.recordUse(key.identity());
            return new SecurityTokenService(temporaryKeys, key, BucketResolver.spaceOf(key.identity()))
                    .answer(head, body);
        }
        Optional<PostForm> form = !PostForm.isForm(head) ? Optional.empty()
                : Optional.of(PostForm.read(head, http.getInputStream(), signatures, clock.instant()));
        S3Request request = form.isPresent() ? form.get().request() : authenticate(http, head);
        if (request.identity().isEmpty() && AuthHeaders.isSafe(http) && head.address().bucket().isEmpty()
                && HEALTH.matcher(head.address().path()).matches()) {
            boolean isHealthy = request.key().endsWith("live") || isReady.getAsBoolean();
            return Answer.of(isHealthy ? SC_OK : SC_SERVICE_UNAVAILABLE);
        }
        cors.readRules(storage, request.identity(), request.bucket());
        cors.requireAllowed();
        try {
            Answer answer = execute(http, request, slow);
            return form.map(sent -> sent.answer(answer)).orElse(answer);
        } catch (ProblemException e) {
            request.identity().filter(_ -> e.problem().isRefusal()).ifPresent(this::requireUnchanged);
            throw e;
        }
    }

    /** A recent key that was revoked or renamed sees no bucket. Its client must not take the bucket for deleted. */
    private void requireUnchanged(Identity key) {
        Identity fresh = keys.refresh(key).orElseThrow(Signatures::unknownKey);
        if (!fresh.equals(key)) {
            recentKeys.forget(key);
            key.requireSameNames(fresh);
        }
    }

    private S3Request authenticate(HttpServletRequest http, RequestHead head) throws IOException {
        Optional<Signatures.Signer> signer = (RecentKeys.appliesTo(head) ? ofRecentKeys : signatures).check(head);
        Map<String, String> ofBody = head.allHeaders();
        if (head.method().equals("POST") && !head.key().isEmpty()) {  // the checksum of a whole multipart upload
            ofBody.keySet().removeIf(name -> name.startsWith("x-amz-checksum-"));
        }
        return new S3Request(signer.map(Signatures.Signer::key), head.method(), head.bucket(), head.key(),
                head.allHeaders(), head.parameters(),
                VerifiedBody.of(http.getInputStream(), ofBody, signer.flatMap(Signatures.Signer::chunks)));
    }

    private Answer execute(HttpServletRequest http, S3Request request, SlowAnswer slow) throws IOException {
        request.identity().ifPresent(keys::recordUse);
        Operation operation = Operation.of(request);
        Features.check(request);
        if (operation != Operation.LIST_BUCKETS && operation != Operation.CREATE_BUCKET
                && !BucketName.isUsable(request.bucket())) {
            throw BUCKET_NOT_FOUND.because("no bucket can have this name");
        }
        Caller caller = authenticator.caller(http, request.identity(), Optional.empty());
        boolean isListing = operation == Operation.LIST_OBJECTS || operation == Operation.LIST_OBJECT_VERSIONS;
        var facts = new PolicyCondition.Request(authenticator.isSecure(http), authenticator.address(http),
                Optional.of(request.parameter("prefix").orElse("")).filter(_ -> isListing));
        BucketResolver resolver = new BucketResolver(storage, request, caller, facts, one -> drives.of(one, http));
        BucketResolver.Target target = resolver.target(operation);
        String url = S3Address.of(http, domain).url(facts.isSecure());
        try {
            // Any other body is read first, because its digests are checked at its end.
            boolean isStreamed = operation.isUpload() && request.body().length().orElse(-1) != 0;
            byte[] document = isStreamed ? new byte[0] : Bodies.readLarge(http, request.body(), MAX_DOCUMENT_BYTES);
            // A guest may have held back its body until its permission has ended.
            BucketResolver.Target current =
                    target.drive().caller().isGuest() && mayHaveBody(http) ? resolver.target(operation) : target;
            return Operations.run(operation, storage, new S3Call(request, document, current.drive(), current.space(),
                    url, slow, resolver, current.denials()));
        } catch (ProblemException e) {
            throw target.drive().caller().limit().explain(e);
        }
    }

    /** HTTP/2 needs no header to announce a body. */
    private static boolean mayHaveBody(HttpServletRequest http) {
        return http.getContentLengthLong() > 0 || http.getHeader("Transfer-Encoding") != null
                || !http.getProtocol().startsWith("HTTP/1");
    }
}
