package apidrive.api.peer;

import static apidrive.common.problem.Problem.NOT_READY;
import static apidrive.common.problem.Problem.PEER_UNKNOWN;
import static apidrive.common.problem.Problem.WRONG_RECEIVER;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import apidrive.cluster.membership.member.RejectionCounts;
import apidrive.cluster.membership.member.RejectionReason;
import apidrive.cluster.transport.PeerRoute;
import apidrive.cluster.transport.RequestSigner;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;
import apidrive.http.Answer;
import apidrive.http.Bodies;
import apidrive.http.RequestPath;
import apidrive.http.route.Handler;
import jakarta.servlet.http.HttpServletRequest;

/** Receives calls from peers. This is the only place that authorizes a call to a {@link PeerRoute}. */
public final class PeerHandler implements Handler {
    private static final String TYPE = "application/octet-stream";

    private final RequestSigner signer;
    private final Map<String, PeerRoute> routes;
    private final Predicate<NodeId> members;
    private final RejectionCounts rejections;

    /** {@code members} tests whether a node is in the member list. */
    public PeerHandler(RequestSigner signer, Collection<PeerRoute> routes, Predicate<NodeId> members,
            RejectionCounts rejections) {
        this.signer = signer;
        this.routes = routes.stream().collect(Collectors.toUnmodifiableMap(PeerRoute::path, Function.identity()));
        this.members = members;
        this.rejections = rejections;
    }

    @Override
    public Map<String, Set<String>> methods() {
        return routes.keySet().stream().collect(Collectors.toMap(path -> path, _ -> Set.of("POST")));
    }

    @Override
    public Answer answer(HttpServletRequest request) throws IOException {
        signer.fence().ifPresent(reason -> {
            throw NOT_READY.because(reason);
        });
        PeerRoute route = routes.get(RequestPath.of(request));
        byte[] body;
        RequestSigner.VerifiedCall call;
        try {
            check(route, signer.sender(request::getHeader), request.getHeader(RequestSigner.RECEIVER) != null);
            call = signer.verify(route.path(), request::getHeader);
            body = Bodies.read(request.getInputStream(), Bodies.contentLength(request), route.maxBytes());
            call.check(body);
        } catch (ProblemException refused) {
            if (refused.problem() == Problem.PARTITION_MISMATCH) {
                rejections.count(RejectionReason.PARTITION_MISMATCH, refused.detail());
            } else {
                rejections.count(reason(refused.problem()));
            }
            throw refused;
        }
        List<ByteBuffer> answer = route.handle(call.sender(), body);
        Answer signed = Answer.of(200).body(TYPE, answer);
        signer.answerProof(call.proof(), answer).ifPresent(proof -> signed.with(RequestSigner.PROOF, proof));
        return signed;
    }

    private void check(PeerRoute route, NodeId sender, boolean namesReceiver) {
        if (sender.equals(signer.id()) != route.isForSelf()) {
            throw PEER_UNKNOWN.because("the call is " + (route.isForSelf() ? "not " : "")
                    + "made in this node's own name");
        }
        if (route.isForMembers() && !members.test(sender)) {
            throw PEER_UNKNOWN.because("node " + sender + " is not on this node's list");
        }
        if (route.isForMembers() && !namesReceiver) {
            throw WRONG_RECEIVER.because("the call does not say which node it is meant for");
        }
    }

    private static RejectionReason reason(Problem problem) {
        return switch (problem) {
            case FOREIGN_NETWORK -> RejectionReason.FOREIGN_NETWORK;
            case WRONG_NETWORK_KEY -> RejectionReason.WRONG_KEY;
            case PEER_UNKNOWN -> RejectionReason.UNKNOWN_NODE;
            case WRONG_RECEIVER -> RejectionReason.WRONG_RECEIVER;
            case REPLAYED_CALL -> RejectionReason.REPLAYED_CALL;
            default -> RejectionReason.MALFORMED;
        };
    }
}
