package apidrive.piece;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.common.fsck.Check;
import apidrive.common.fsck.Finding;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;
import apidrive.directory.features.store.Piece;
import apidrive.directory.features.store.Pieces;
import apidrive.directory.features.store.ServerStripes;
import apidrive.directory.features.store.Stripe;

/**
 * The part of {@code fsck} that reads the pieces on servers, and compares them with their hashes. Like every read, it
 * marks damaged pieces for the repair job. It leaves out members and clouds, where reading costs their owners money.
 */
public record PieceCheck(ServerStripes stripes, Pieces pieces, StripeReader reader) implements Check {
    private static final int PAGE = 16;  // stripes: 96 MiB with 4 + 2 pieces

    @Override
    public Page check(String after) {
        List<Pieces.StripeId> page = stripes.after(position(after), PAGE);
        List<Finding> findings = new ArrayList<>();
        Set<NodeId> unreachable = new HashSet<>();
        long checked = 0;
        long unknown = 0;
        for (Stripe stripe : page.stream().flatMap(id -> pieces.stripe(id.set(), id.number()).stream()).toList()) {
            for (Piece piece : stripe.pieces().stream().filter(one -> one.place().isPresent()).toList()) {
                NodeId server = new NodeId(piece.place().orElseThrow().store().id());
                checked++;
                if (unreachable.contains(server) || !tryCheck(stripe, piece, findings)) {
                    unreachable.add(server);
                    unknown++;
                }
            }
        }
        Optional<String> next = page.size() < PAGE ? Optional.empty() : Optional.of(text(page.get(PAGE - 1)));
        return new Page(checked, unknown, findings, next, unreachable);
    }

    /** Adds a finding if the piece is damaged. Returns false if its server does not answer. */
    private boolean tryCheck(Stripe stripe, Piece piece, List<Finding> findings) {
        try {
            if (reader.fetch(piece).isEmpty()) {
                findings.add(damaged(stripe, piece));
            }
            return true;
        } catch (ProblemException e) {
            if (e.problem() != Problem.STORE_UNAVAILABLE) {
                throw e;
            }
            return false;
        }
    }

    /** The repair only proves that the other pieces yield the bytes; the repair job writes them. */
    private Finding damaged(Stripe stripe, Piece piece) {
        Piece.Place place = piece.place().orElseThrow();
        return new Finding(Finding.Kind.PIECE_DAMAGED, place.key().toString(), place.store().name()
                + " has lost or changed piece " + piece.number() + " of stripe " + stripe.number() + " in the set "
                + stripe.set().id(), Optional.of(() -> reader.read(stripe, piece.number())));
    }

    private static String text(Pieces.StripeId stripe) {
        return stripe.set().space() + " " + stripe.set().id() + " " + stripe.number();
    }

    private static ServerStripes.Position position(String after) {
        if (after.isEmpty()) {
            return ServerStripes.Position.START;
        }
        String[] parts = after.split(" ", 3);
        try {
            return new ServerStripes.Position(Integer.parseInt(parts[0]), UUID.fromString(parts[1]),
                    Integer.parseInt(parts[2]));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw MALFORMED.because("After must be the Next of the previous page");
        }
    }
}
