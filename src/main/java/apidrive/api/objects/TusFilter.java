package apidrive.api.objects;

import static apidrive.common.problem.Problem.PRECONDITION_FAILED;

import apidrive.common.problem.Problem;
import apidrive.http.Answer;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.PreMatching;

/** Handles the headers common to all tus requests and answers, including errors. */
@PreMatching
public final class TusFilter implements ContainerRequestFilter, ContainerResponseFilter {
    static final String PATH = "/api/drive/upload";
    static final String VERSION = "1.0.0";
    static final String VERSIONS = "Tus-Version";
    private static final String RESUMABLE = "Tus-Resumable";
    private static final String OVERRIDE = "X-HTTP-Method-Override";
    private static final String OPTIONS = "OPTIONS";
    private static final int LARGE_PART_BYTES = 1 << 20;

    /** Applies X-HTTP-Method-Override, and refuses unsupported tus versions. */
    @Override
    public void filter(ContainerRequestContext request) {
        if (!isUpload(request)) {
            return;
        }
        String method = request.getHeaderString(OVERRIDE);
        if (method != null && request.getMethod().equals("POST")) {
            request.setMethod(method.strip());  // only a POST may do this: a GET has not passed the check for writes
        }
        if (!request.getMethod().equals(OPTIONS) && !VERSION.equals(request.getHeaderString(RESUMABLE))) {
            throw PRECONDITION_FAILED.because("uploads need the header Tus-Resumable: " + VERSION)
                    .with(VERSIONS, VERSION);
        }
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (isUpload(request)) {
            response.getHeaders().putSingle(RESUMABLE, VERSION);
            if (isLargePartAtWrongOffset(request, response)) {
                request.setProperty(Answer.NO_LINGER, true);
            }
        }
    }

    /**
     * After a broken connection, browsers repeat a part of a resumable upload by themselves. If the node lingered,
     * they would send all of it in vain. A client that misses this refusal asks for the offset anyway.
     */
    private static boolean isLargePartAtWrongOffset(ContainerRequestContext request,
            ContainerResponseContext response) {
        String length = request.getHeaderString("Content-Length");  // getLength() fails above 2 GiB
        return response.getStatus() == Problem.OFFSET_MISMATCH.status()
                && response.getHeaders().containsKey("Upload-Offset")
                && length != null && Long.parseLong(length) > LARGE_PART_BYTES;
    }

    private static boolean isUpload(ContainerRequestContext request) {
        String path = "/" + request.getUriInfo().getPath();
        return path.equals(PATH) || path.startsWith(PATH + "/");
    }
}
