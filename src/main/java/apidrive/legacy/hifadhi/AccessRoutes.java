package apidrive.legacy.hifadhi;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.wire.Document;
import apidrive.directory.protocols.legacy.HifadhiSpace;
import apidrive.http.Answer;
import apidrive.http.limit.ClientAddresses;
import apidrive.legacy.hifadhi.ShardClient.Message;

/** Creates and revokes signatures and grants. Calls for the file of another instance are passed on to it. */
record AccessRoutes(LocalFiles files, HifadhiSpace space, Shard shard) {
    private static final int UUIDS_IN_SIGNATURE = 4;

    List<Route> routes() {
        return List.of(Route.withKey("GET", "presign/", this::presign),
                Route.withKey("GET", "pre-sign/", this::presign),
                Route.withKey("DELETE", "presign", this::revokeSignature),
                Route.withKey("DELETE", "pre-sign", this::revokeSignature),
                Route.withKey("GET", "ipv4access/", this::grant),
                Route.withKey("DELETE", "ipv4access/", this::revokeGrant));
    }

    private Answer presign(HifadhiRequest request) {
        long seconds = HifadhiRequest.number("duration", required(request, "duration"));
        QueryString file = request.fileInPath();
        return relay(request, "GET", "presign/" + file.encoded() + "?duration=" + seconds).orElseGet(() -> {
            if (isReadableByAll(file, request)) {
                return Answers.ok(file);
            }
            String signature = Stream.generate(() -> UUID.randomUUID().toString()).limit(UUIDS_IN_SIGNATURE)
                    .collect(Collectors.joining());
            space.sign(file.path(), signature, Duration.ofSeconds(seconds), request.owner());
            return Answers.ok(file + "?signature=" + signature);
        });
    }

    /** A signature does not name its instance, so an unknown one is sent to all instances. */
    private Answer revokeSignature(HifadhiRequest request) {
        String text = request.query("signature").orElseThrow(() -> MALFORMED.because("Missing parameter signature"));
        request.signature().ifPresent(signature -> {
            if (!space.revokeSignature(signature, request.owner()) && !request.isRelayed()) {
                revokeOnOthers(signature);
            }
        });
        return Answers.ok(Answers.escape(text));
    }

    private void revokeOnOthers(String signature) {
        boolean isRevoked = shard.broadcast(Message.of("DELETE", "presign?signature=" + signature, ShardClient.SHORT))
                .stream().flatMap(result -> result.members().values().stream())
                .allMatch(reply -> ((Document) reply).number("status").orElse(0) == 200);
        if (!isRevoked) {
            throw new HifadhiError(502, "An instance did not answer; revoke the signature at the owner of the file");
        }
    }

    private Answer grant(HifadhiRequest request) {
        long seconds = HifadhiRequest.number("duration", required(request, "duration"));
        String ip = required(request, "ipv4");
        String address = address(ip);
        QueryString file = request.fileInPath();
        return relay(request, "GET", grantTarget(file, ip) + "&duration=" + seconds).orElseGet(() -> {
            if (!isReadableByAll(file, request)) {
                space.grant(file.path(), address, Duration.ofSeconds(seconds), request.owner());
            }
            return Answers.ok(ip);
        });
    }

    private Answer revokeGrant(HifadhiRequest request) {
        String ip = required(request, "ipv4");
        String address = address(ip);
        QueryString file = request.fileInPath();
        return relay(request, "DELETE", grantTarget(file, ip)).orElseGet(() -> {
            space.revokeGrant(files.require(file), address, request.owner());
            return Answers.ok(Answers.escape("Revoked Access To " + file + " from IP Address " + ip));
        });
    }

    /** Returns the answer of the file's owner; empty unless that is another instance. */
    private Optional<Answer> relay(HifadhiRequest request, String method, String target) {
        QueryString file = request.fileInPath();
        if (files.owns(file, request) || request.isRelayed()) {
            return Optional.empty();
        }
        return shard.find(file.instance())
                .map(owner -> shard.send(owner, Message.of(method, target, ShardClient.SHORT))
                .orElseThrow(() -> HifadhiError.unreachable(file)).require()).map(Answers::ok);
    }

    private boolean isReadableByAll(QueryString file, HifadhiRequest request) {
        return files.require(file).isPublic() && request.isOpenToPublic();
    }

    private static String grantTarget(QueryString file, String ip) {
        return "ipv4access/" + file.encoded() + "?ipv4=" + URLEncoder.encode(ip, UTF_8);
    }

    private static String address(String ip) {
        return ClientAddresses.canonical(ip).filter(_ -> !ip.contains("/"))
                .orElseThrow(() -> MALFORMED.because("Value ipv4 is not an IP address"));
    }

    private static String required(HifadhiRequest request, String name) {
        return request.query(name).orElseThrow(() -> MALFORMED.because("Value " + name + " is not defined"));
    }
}
