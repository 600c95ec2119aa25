package apidrive.legacy.hifadhi;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLEncoder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.config.HifadhiConfig;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.protocols.legacy.HifadhiInstances;
import apidrive.directory.protocols.legacy.HifadhiInstances.Instance;
import apidrive.http.Answer;
import apidrive.legacy.hifadhi.ShardClient.Message;

/** Registers and lists instances, and changes the gossip instance. */
record ShardRoutes(Shard shard, Registration registration, HifadhiInstances instances, LocalFiles files,
        InstanceStatistics statistics) {
    static final String LOOKUP = "shard_instance";

    private static final int MAX_REGISTRATION_BYTES = 16_384;

    static String requireInstanceName(HifadhiRequest request) {
        return request.form().text(InstanceStatistics.NAME).or(() -> request.query(InstanceStatistics.NAME))
                .orElseThrow(() -> MALFORMED.because("Missing instance_name parameter"));
    }

    List<Route> routes() {
        return List.of(new Route("POST", "register", Route.Guard.KEY, this::register),
                Route.withKey("GET", "registered_instances", this::list),
                Route.withKey("GET", "get_registered_instances", this::list),
                Route.withKey("GET", LOOKUP, this::lookUp),
                Route.withKey("POST", LOOKUP, this::lookUp),
                Route.withKey("POST", "fail-over", this::failOver));
    }

    /** Trusts X-Forwarded-For, because the sender has the key, and has no other way to name its port. */
    private Answer register(HifadhiRequest request) throws IOException {
        byte[] body = request.http().getInputStream().readNBytes(MAX_REGISTRATION_BYTES);
        Document sent = InstanceStatistics.parse(Format.readSmallJson(body))
                .orElseThrow(() -> MALFORMED.because("Missing Parameters"));
        String address = request.header("X-Forwarded-For").map(hops -> hops.split(",", 2)[0].strip())
                .orElseGet(request::clientIp);
        if (!HifadhiConfig.isAddress(address)) {
            throw MALFORMED.because("Invalid address; send host:port in X-Forwarded-For");
        }
        String name = sent.text(InstanceStatistics.NAME).orElseThrow();
        if (!instances.save(name, address, sent)) {
            throw MALFORMED.because("The shard has too many instances");
        }
        instances.setHealth(name, true);
        return list(request);
    }

    private Answer list(HifadhiRequest request) {
        Document list = new Document();
        boolean hasChecks = request.query("health").isPresent();
        for (Instance other : shard.others()) {
            Document entry = new Document().with("ipv4", other.address());
            other.figures().members().forEach((name, value) ->
                    entry.with(name, value instanceof Number number ? number.longValue() : value));
            list.with(other.name(), entry.with("healthy", other.isHealthy()));
            if (hasChecks) {
                entry.with("last_health_check", Answers.stamp(other.checkedAt()));
            }
        }
        for (String name : localNames(request)) {
            Document entry = new Document().with("ipv4", request.address());
            statistics.of(name).members().forEach(entry::with);
            list.with(name, entry);
        }
        return Answers.json(list);
    }

    private Answer lookUp(HifadhiRequest request) {
        String name = requireInstanceName(request);
        return Answers.ok(localNames(request).contains(name) ? request.address() : requireOther(name).address());
    }

    /** Makes this instance the gossip instance, or registers with the one that the request names. */
    private Answer failOver(HifadhiRequest request) {
        String name = request.form().text(InstanceStatistics.NAME).orElse(request.instance());
        if (!localNames(request).contains(name)) {
            registration.switchTo(Optional.of(requireOther(name).address()));
            if (registration.hasFailed()) {
                throw new HifadhiError(502, "Connection Failed");
            }
            return Answers.ok(name);
        }
        registration.switchTo(Optional.empty());
        if (request.isRelayed()) {
            return Answers.ok(name);
        }
        Message alert =
                Message.form("fail-over", InstanceStatistics.NAME + "=" + URLEncoder.encode(name, UTF_8),
                        ShardClient.MEDIUM);
        // Register with each instance first: its list may be stale and not include this instance yet.
        return Answers.json(shard.callAll(other ->
                registration.announce(name, other.address()).flatMap(_ -> shard.send(other, alert))));
    }

    private Instance requireOther(String name) {
        return shard.findKnown(name).orElseThrow(() -> new HifadhiError(404, "Instance " + name + " not found"));
    }

    private List<String> localNames(HifadhiRequest request) {
        return Stream.concat(files.instances().stream(), Stream.of(request.instance())).distinct().toList();
    }
}
