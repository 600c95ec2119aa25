package apidrive.piece;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

import apidrive.common.fsck.Check;
import apidrive.common.fsck.Finding;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;
import apidrive.directory.features.store.Piece;
import apidrive.directory.features.store.Pieces;
import apidrive.directory.features.store.Stripe;
import apidrive.directory.features.store.StripesToCheck;

/**
 * The part of {@code fsck} that reads the pieces on servers, and compares them with their hashes. Like every read, it
 * marks damaged pieces for the repair job. It leaves out members and clouds, where reading costs their owners money.
 * Of the object store it reads nothing, but names the files whose pieces a listing or a read has found missing.
 *
 * @param names returns the path of the file with a pin
 */
public record PieceCheck(StripesToCheck stripes, Pieces pieces, StripeReader reader, Function<UUID, String> names)
        implements Check {

    private static final int PAGE = 16;  // stripes: 96 MiB with 4 + 2 pieces

    @Override
    public Page check(String after) {
        List<StripesToCheck.Item> page = stripes.after(position(after), PAGE);
        List<Finding> findings = new ArrayList<>();
        Set<NodeId> unreachable = new HashSet<>();
        long checked = 0;
        long unknown = 0;
        for (StripesToCheck.Item item : page) {
            Optional<Stripe> stripe = pieces.stripe(item.stripe().set(), item.stripe().number());
            for (Piece piece : stripe.map(PieceCheck::placed).orElse(List.of())) {
                Piece.Place place = piece.place().orElseThrow();
                NodeId server = new NodeId(place.store().id());
                checked++;
                if (place.store().isObjectStore()) {
                    findings.add(new Finding(Finding.Kind.PIECE_DAMAGED, place.key().toString(),
                            "the object store has lost or changed a part", Optional.empty())
                            .of(names.apply(item.pin())));
                } else if (unreachable.contains(server) || !tryCheck(stripe.get(), piece, findings)) {
                    unreachable.add(server);
                    unknown++;
                }
            }
        }
        Optional<String> next = page.size() < PAGE ? Optional.empty() : Optional.of(text(page.get(PAGE - 1).stripe()));
        return new Page(checked, unknown, findings, next, unreachable);
    }

    private static List<Piece> placed(Stripe stripe) {
        return stripe.pieces().stream().filter(piece -> piece.place().isPresent()).toList();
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

    private static StripesToCheck.Position position(String after) {
        if (after.isEmpty()) {
            return StripesToCheck.Position.START;
        }
        String[] parts = after.split(" ", 3);
        try {
            return new StripesToCheck.Position(Integer.parseInt(parts[0]), UUID.fromString(parts[1]),
                    Integer.parseInt(parts[2]));
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            throw MALFORMED.because("After must be the Next of the previous page");
        }
    }
}
