package apidrive.legacy.dtfc;

import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

import apidrive.common.config.NodeConfig;
import apidrive.common.config.ProtocolName;
import apidrive.common.gate.RequestClass;
import apidrive.common.tree.Label;
import apidrive.http.Answer;
import apidrive.http.RequestScope;
import apidrive.http.limit.ClientAddressResolver;
import apidrive.http.limit.ClientAddresses;
import apidrive.http.route.Protocol;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HEAD;
import jakarta.ws.rs.PUT;

/** The routes of dtfc: {@code PUT /{name}}, {@code GET|HEAD|DELETE /{sha512}[/option]}, and two pages. */
public final class DtfcProtocol implements Protocol {
    private static final String HEALTH = "/health.html";
    private static final String REFRESH = "/refreshpeers.html";
    private static final String METADATA = "ffmetadata";
    private static final String ALL_PEERS = "allpeers";
    private static final String LOOK_UP = "sha512";

    private final UploadHandler uploads;
    private final DownloadHandler downloads;
    private final PeerFetch peerFetch;
    private final DtfcFiles files;
    private final MethodSwitches switches;
    private final BooleanSupplier isReady;
    private final HttpsRedirect redirect;
    private final ConcurrencyLimit transfers;
    private final CouchSessions sessions;
    private final ClientAddresses addresses;

    /** {@code isReady} reports whether the node can serve requests. */
    public DtfcProtocol(UploadHandler uploads, DownloadHandler downloads, PeerFetch peerFetch, DtfcFiles files,
            MethodSwitches switches, BooleanSupplier isReady, NodeConfig.Dtfc settings, ClientAddresses addresses) {
        this.uploads = uploads;
        this.downloads = downloads;
        this.peerFetch = peerFetch;
        this.files = files;
        this.switches = switches;
        this.isReady = isReady;
        this.redirect = new HttpsRedirect(settings.https(), addresses);
        this.transfers = new ConcurrencyLimit(settings.transfers());
        this.sessions = new CouchSessions(settings.couchdb());
        this.addresses = addresses;
    }

    @Override
    public ProtocolName name() {
        return ProtocolName.DTFC;
    }

    /** Claims every PUT to a single-segment path, every request for a hash, and reads of the health page. */
    @Override
    public boolean claims(String method, String path) {
        boolean isSingleName = path.length() > 1 && path.indexOf('/', 1) < 0;
        boolean isRead = method.equals("GET") || method.equals("HEAD");
        if (method.equals("PUT") && isSingleName) {
            return true;
        }
        if (path.equals(HEALTH)) {
            return isRead;
        }
        return path.length() > DtfcPath.DIGITS && DtfcMethod.of(method).isPresent()
                && DtfcPath.of(path).flatMap(DtfcPath::sha512).isPresent();
    }

    @Override
    public Answer answer(HttpServletRequest request, String path) {
        try {
            return closeAfterHead(DtfcMethod.of(request.getMethod()).map(method -> answer(method, path, request))
                    .orElseGet(DtfcErrors::notFound), request);
        } catch (RuntimeException | Error e) {
            return closeAfterHead(DtfcErrors.of(e, request), request);
        }
    }

    @Override
    public Answer refusal(RuntimeException cause, HttpServletRequest request) {
        return closeAfterHead(DtfcErrors.of(cause, request), request);
    }

    /** The original dtfc does this too. Otherwise {@code curl -X HEAD} in its scripts would wait for a body. */
    private static Answer closeAfterHead(Answer answer, HttpServletRequest request) {
        boolean isHead = request.getMethod().equals("HEAD");
        return isHead ? answer.without("Content-Length").with("Connection", "close") : answer;
    }

    private Answer answer(DtfcMethod method, String path, HttpServletRequest request) {
        boolean isRead = method == DtfcMethod.GET || method == DtfcMethod.HEAD;
        if (isRead && path.equals(HEALTH)) {
            return isReady.getAsBoolean() ? DtfcErrors.withText(Answer.of(200), "All systems go.")
                    : DtfcErrors.of(503);
        }
        if (method == DtfcMethod.PUT && path.equals(REFRESH)) {
            peerFetch.refresh();
            return Answer.of(200).with("Content-Length", 0);
        }
        Optional<DtfcPath> target = DtfcPath.of(path);
        boolean mayRedirect = method == DtfcMethod.GET && target.filter(DtfcPath::isNoPeerLoad).isEmpty();
        Optional<Answer> toHttps = mayRedirect ? redirect.of(request) : Optional.empty();
        if (toHttps.isPresent() || target.isEmpty()) {
            return toHttps.orElseGet(DtfcErrors::notFound);
        }
        if (switches.off().contains(method)) {
            return DtfcErrors.withText(Answer.of(403), method.refusal());
        }
        return dispatchWithinLimit(method, target.get(), request);
    }

    private Answer dispatchWithinLimit(DtfcMethod method, DtfcPath target, HttpServletRequest request) {
        String from = ClientAddressResolver.client(addresses, request);
        String client = sessions.user(request, from).orElse(from);
        transfers.enter(client);
        RequestScope.onEnd(() -> transfers.leave(client));
        try {
            return dispatch(method, target, request);
        } catch (IOException e) {
            return DtfcErrors.of(e, request);
        }
    }

    private Answer dispatch(DtfcMethod method, DtfcPath target, HttpServletRequest request) throws IOException {
        return switch (method) {
            case PUT -> target.option().isEmpty() ? AttachmentStub.of(uploads.store(target.first(), request))
                    : DtfcErrors.notFound();
            case GET -> read(target, request, hash -> target.isNoPeerLoad() ? Optional.empty()
                    : peerFetch.load(hash, request));
            case HEAD -> read(target, request, _ -> Optional.empty());
            case DELETE -> delete(target, request);
        };
    }

    /** {@code fallback} finds bytes that no node has. */
    private Answer read(DtfcPath target, HttpServletRequest request, Function<String, Optional<DtfcFile>> fallback) {
        if (target.sha512().isEmpty()) {
            Optional<DtfcFile> named = target.has(LOOK_UP) ? files.findByName(target.first(), uploads.caller(request))
                    : Optional.empty();
            return named.map(AttachmentStub::of).orElseGet(DtfcErrors::notFound);
        }
        String sha512 = target.sha512().get();
        Optional<DtfcFile> found = files.find(sha512, uploads.caller(request)).or(() -> fallback.apply(sha512));
        if (found.isEmpty()) {
            return DtfcErrors.notFound();
        }
        if (target.has(METADATA)) {
            RequestScope.admission(request).moveTo(RequestClass.HEAVY);
            return downloads.metadata(found.get()).map(values -> AttachmentStub.withMetadata(found.get(), values))
                    .orElseGet(() -> DtfcErrors.of(422));
        }
        Answer answer = downloads.download(found.get(), request);
        // An original server would decode the bytes before it checks their hash.
        return target.isNoPeerLoad() ? answer.without(Label.CONTENT_ENCODING) : answer;
    }

    private Answer delete(DtfcPath target, HttpServletRequest request) {
        boolean isValidOption = target.option().isEmpty() || target.has(ALL_PEERS);
        return target.sha512().filter(_ -> isValidOption).flatMap(hash -> uploads.delete(hash, request))
                .map(AttachmentStub::deleted).orElseGet(DtfcErrors::notFound);
    }
}
