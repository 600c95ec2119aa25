package apidrive.api.dtfc;

import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

import apidrive.access.ClientAddresses;
import apidrive.api.http.Answer;
import apidrive.api.http.ClientAddressResolver;
import apidrive.api.route.Protocol;
import apidrive.config.NodeConfig;
import apidrive.config.ProtocolName;
import jakarta.servlet.http.HttpServletRequest;

/** The routes of dtfc: {@code PUT /{name}}, {@code GET|HEAD|DELETE /{sha512}[/option]}, and two pages. */
public final class DtfcProtocol implements Protocol {
    private static final String HEALTH = "/health.html";
    private static final String REFRESH = "/refreshpeers.html";
    private static final String FACTS = "ffmetadata";
    private static final String EVERYWHERE = "allpeers";
    private static final String LOOK_UP = "sha512";

    private final UploadHandler storing;
    private final DownloadHandler giving;
    private final PeerFetch loading;
    private final DtfcFiles contents;
    private final MethodSwitches switches;
    private final BooleanSupplier isReady;
    private final HttpsRedirect redirect;
    private final ConcurrencyLimit crowd;
    private final CouchSessions sessions;
    private final ClientAddresses addresses;

    /** {@code isReady} tells whether the node can do its work. */
    public DtfcProtocol(UploadHandler storing, DownloadHandler giving, PeerFetch loading, DtfcFiles contents, MethodSwitches switches, BooleanSupplier isReady,
            NodeConfig.Dtfc settings, ClientAddresses addresses) {
        this.storing = storing;
        this.giving = giving;
        this.loading = loading;
        this.contents = contents;
        this.switches = switches;
        this.isReady = isReady;
        this.redirect = new HttpsRedirect(settings.https(), addresses);
        this.crowd = new ConcurrencyLimit(settings.transfers());
        this.sessions = new CouchSessions(settings.couchdb());
        this.addresses = addresses;
    }

    @Override
    public ProtocolName name() {
        return ProtocolName.DTFC;
    }

    /** Claims each PUT of a single name, and each request for a hash. */
    @Override
    public boolean claims(String verb, String path) {
        boolean isOne = path.length() > 1 && path.indexOf('/', 1) < 0;
        boolean isRead = verb.equals("GET") || verb.equals("HEAD");
        return verb.equals("PUT") && isOne || isRead && path.equals(HEALTH)
                || path.length() > DtfcPath.DIGITS && DtfcMethod.of(verb).isPresent() && DtfcPath.of(path).flatMap(DtfcPath::sha512).isPresent();
    }

    @Override
    public Answer answer(HttpServletRequest request, String path) {
        try {
            return DtfcMethod.of(request.getMethod()).map(verb -> answer(verb, path, request)).orElseGet(DtfcErrors::notFound);
        } catch (RuntimeException | Error e) {
            return DtfcErrors.of(e, request);
        }
    }

    @Override
    public Answer refusal(RuntimeException why, HttpServletRequest request) {
        return DtfcErrors.of(why, request);
    }

    private Answer answer(DtfcMethod verb, String path, HttpServletRequest request) {
        boolean isRead = verb == DtfcMethod.GET || verb == DtfcMethod.HEAD;
        if (isRead && path.equals(HEALTH)) {
            return isReady.getAsBoolean() ? DtfcErrors.worded(Answer.of(200), "All systems go.") : DtfcErrors.of(503);
        }
        if (verb == DtfcMethod.PUT && path.equals(REFRESH)) {
            loading.refresh();
            return Answer.of(200).with("Content-Length", 0);
        }
        Optional<DtfcPath> address = DtfcPath.of(path);
        Optional<Answer> elsewhere = verb == DtfcMethod.GET && address.filter(DtfcPath::isHereOnly).isEmpty() ? redirect.of(request) : Optional.empty();
        if (elsewhere.isPresent() || address.isEmpty()) {
            return elsewhere.orElseGet(DtfcErrors::notFound);
        }
        if (switches.off().contains(verb)) {
            return DtfcErrors.worded(Answer.of(403), verb.refusal());
        }
        return inTurn(verb, address.get(), request);
    }

    private Answer inTurn(DtfcMethod verb, DtfcPath address, HttpServletRequest request) {
        String from = ClientAddressResolver.client(addresses, request);
        String client = sessions.user(request, from).orElse(from);
        crowd.enter(client);
        Answer answer;
        try {
            answer = done(verb, address, request);
        } catch (IOException | RuntimeException | Error e) {
            answer = DtfcErrors.of(e, request);
        }
        return answer.afterwards(() -> crowd.leave(client));
    }

    private Answer done(DtfcMethod verb, DtfcPath address, HttpServletRequest request) throws IOException {
        return switch (verb) {
            case PUT -> address.option().isEmpty() ? AttachmentStub.of(storing.store(address.first(), request)) : DtfcErrors.notFound();
            case GET -> read(address, request, hash -> address.isHereOnly() ? Optional.empty() : loading.load(hash, request));
            case HEAD -> read(address, request, hash -> Optional.empty());
            case DELETE -> delete(address, request);
        };
    }

    /** {@code elsewhere} finds bytes that no node has. */
    private Answer read(DtfcPath address, HttpServletRequest request, Function<String, Optional<DtfcFile>> elsewhere) throws IOException {
        if (address.sha512().isEmpty()) {
            Optional<DtfcFile> named = address.has(LOOK_UP) ? contents.named(address.first(), storing.caller(request))
                    : Optional.empty();
            return named.map(AttachmentStub::of).orElseGet(DtfcErrors::notFound);
        }
        String sha512 = address.sha512().get();
        Optional<DtfcFile> found = contents.find(sha512, storing.caller(request)).or(() -> elsewhere.apply(sha512));
        if (found.isEmpty()) {
            return DtfcErrors.notFound();
        }
        if (address.has(FACTS)) {
            return giving.facts(found.get()).map(facts -> AttachmentStub.facts(found.get(), facts)).orElseGet(() -> DtfcErrors.of(422));
        }
        return giving.give(found.get(), address.isHereOnly(), request).orElseGet(DtfcErrors::notFound);
    }

    private Answer delete(DtfcPath address, HttpServletRequest request) {
        boolean isMeant = address.option().isEmpty() || address.has(EVERYWHERE);
        return address.sha512().filter(hash -> isMeant).flatMap(hash -> storing.delete(hash, request))
                .map(AttachmentStub::deleted).orElseGet(DtfcErrors::notFound);
    }
}
