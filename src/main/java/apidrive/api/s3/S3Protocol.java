package apidrive.api.s3;

import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import apidrive.api.s3.request.Features;
import apidrive.api.s3.request.RequestHead;
import apidrive.api.s3.request.S3Address;
import apidrive.api.s3.request.S3Request;
import apidrive.api.s3.request.Signatures;
import apidrive.api.s3.request.VerifiedBody;
import apidrive.common.config.ProtocolName;
import apidrive.common.problem.ProblemException;
import apidrive.directory.account.AccessKeys;
import apidrive.directory.right.Caller;
import apidrive.http.AbortedResponseFilter;
import apidrive.http.Answer;
import apidrive.http.Drives;
import apidrive.http.LargeBodies;
import apidrive.http.auth.Authenticator;
import apidrive.http.route.Protocol;
import com.google.common.base.Suppliers;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** The S3 protocol: authenticates each request, and passes it to S3Proxy's handler. Thread-safe. */
public final class S3Protocol implements Protocol {
    private final Drives drives;
    private final S3Storage storage;
    private final AccessKeys keys;
    private final Signatures signatures;
    private final Authenticator authenticator;
    private final Optional<String> domain;
    private final LargeBodies bodies = new LargeBodies();
    /** Created on first use, because it loads hundreds of classes. */
    private final Supplier<Handler> handler = Suppliers.memoize(() -> new Handler(bodies));

    /** {@code domain} is the setting APIDRIVE_S3_DOMAIN. */
    public S3Protocol(Drives drives, S3Storage storage, AccessKeys keys, Authenticator authenticator,
            Optional<String> domain, InstantSource clock) {
        this.drives = drives;
        this.storage = storage;
        this.keys = keys;
        this.signatures = new Signatures(keys, clock);
        this.authenticator = authenticator;
        this.domain = domain;
    }

    @Override
    public ProtocolName name() {
        return ProtocolName.S3;
    }

    /** Some clients list buckets without a slash after the endpoint. */
    @Override
    public boolean claims(String method, String path) {
        return method.equals("GET") && path.equals("/s3");
    }

    @Override
    public Answer answer(HttpServletRequest request, String path) {
        return Answer.writtenBy(response -> respond(request, response));
    }

    @Override
    public Answer refusal(RuntimeException cause, HttpServletRequest request) {
        return ErrorAnswers.of(cause, request);
    }

    private void respond(HttpServletRequest http, HttpServletResponse sent) throws IOException {
        HandlerResponse response = new HandlerResponse(sent);
        try {
            RequestHead head = RequestHead.of(http, S3Address.of(http, domain));
            if (PostForm.isForm(head)) {
                PostForm form = PostForm.read(head, http.getInputStream(), signatures);
                execute(http, form.request(), response);
                form.answer(response);
            } else {
                execute(http, authenticate(http, head), response);
            }
            response.finish(http);
        } catch (IOException | RuntimeException e) {
            if (response.isCommitted()) {
                AbortedResponseFilter.guard(http, "of S3", () -> {
                    throw e;
                });
            } else {
                ErrorAnswers.of(e, http).write(sent);
            }
        }
    }

    private S3Request authenticate(HttpServletRequest http, RequestHead head) throws IOException {
        Signatures.Signer signer = signatures.check(head);
        Map<String, String> ofBody = head.allHeaders();
        if (head.method().equals("POST") && !head.key().isEmpty()) {  // the checksum of a whole multipart upload
            ofBody.keySet().removeIf(name -> name.startsWith("x-amz-checksum-"));
        }
        return new S3Request(signer.identity(), head.method(), head.bucket(), head.key(), head.allHeaders(),
                head.parameters(), VerifiedBody.of(http.getInputStream(), ofBody, signer.chunks()));
    }

    private void execute(HttpServletRequest http, S3Request request, HandlerResponse response) throws IOException {
        keys.recordUse(request.identity());
        Features.check(request);
        Caller caller = authenticator.caller(http, Optional.of(request.identity()), Optional.empty());
        try {
            dispatch(http, request, caller, response);
        } catch (ProblemException e) {
            throw caller.limit().explain(e);
        }
    }

    private void dispatch(HttpServletRequest http, S3Request request, Caller caller, HandlerResponse response)
            throws IOException {
        S3Call call = new S3Call(request, drives.of(caller, http), request.identity().name());
        if (request.parameter("tagging").isPresent()) {
            new Tagging(storage, call).answer(response);
            return;
        }
        if (BucketListings.claims(request)) {
            new BucketListings(storage, call, response).answer();
            return;
        }
        if (MultipartRoutes.claims(request)) {
            String url = S3Address.of(http, domain).url(authenticator.isSecure(http));
            new MultipartRoutes(storage, call, url, response).answer(http, bodies);
            return;
        }
        try (DriveBlobStore store = new DriveBlobStore(storage, call, response)) {
            Optional<PartDownload> part = PartDownload.of(storage, call);
            handler.get().handle(http, part.map(one -> one.asRange(response)).orElse(request), store, response);
            part.ifPresent(one -> one.setLength(response));
        }
    }
}
