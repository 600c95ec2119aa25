package apidrive.client.files;

import java.net.http.HttpHeaders;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.http.RequestFailure;
import apidrive.client.http.ServerResponse;
import apidrive.client.http.ServerUrl;

/**
 * A request that changes the drive. If its node fails before it answers, the request may or may not have had its
 * effect. Repeating it blindly could move or delete a newer file, or fail although the first attempt succeeded, so the
 * client looks at the drive first.
 *
 * @param request sends the request once
 * @param check   finds out what became of an attempt without an answer
 */
record Change(ServerUrl server, Supplier<CompletableFuture<ServerResponse>> request, Check check) {

    private static final int MAX_ATTEMPTS = 3;
    private static final ServerResponse SUCCESS =
            new ServerResponse(null, 204, HttpHeaders.of(Map.of(), (name, value) -> true), new byte[0], null);

    /** What the drive shows after an attempt. */
    enum Outcome {
        DONE,
        /** Another attempt can do no harm. */
        REPEAT,
        /** The attempt had no effect, or another client has changed the path since. */
        UNKNOWN
    }

    /** Looks at the drive. Throws a {@link CommandFailure} if no node answers. */
    interface Check {
        Outcome run() throws InterruptedException;
    }

    /** Returns the answer, which may be a refusal. Throws a {@link CommandFailure} if there is none. */
    ServerResponse send() throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            RequestFailure failure;
            try {
                ServerResponse answer = request.get().get();
                if (!answer.isOutcomeUnknown()) {
                    // An earlier attempt may have had its effect only after the check.
                    return attempt > 1 && !answer.isSuccess() && outcome() == Outcome.DONE ? SUCCESS : answer;
                }
                failure = RequestFailure.of(answer);
            } catch (ExecutionException e) {
                failure = RequestFailure.of(e.getCause());
                if (attempt == 1 && RequestFailure.isUnsent(e)) {
                    throw new CommandFailure(ExitCode.FAILED, failure.messageFor(server));
                }
            }
            Outcome outcome = outcome();
            if (outcome == Outcome.DONE) {
                return SUCCESS;
            }
            if (outcome == Outcome.UNKNOWN || attempt == MAX_ATTEMPTS) {
                throw new CommandFailure(ExitCode.FAILED, failure.messageFor(server) + RequestFailure.UNKNOWN_OUTCOME);
            }
        }
    }

    private Outcome outcome() throws InterruptedException {
        try {
            return check.run();
        } catch (CommandFailure _) {
            return Outcome.UNKNOWN;
        }
    }
}
