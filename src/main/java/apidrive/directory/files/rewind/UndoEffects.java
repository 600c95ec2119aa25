package apidrive.directory.files.rewind;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import apidrive.common.sql.Sql;
import apidrive.directory.files.rewind.Node.Move;
import apidrive.directory.files.rewind.Node.Place;
import apidrive.directory.files.rewind.Preview.Effect;
import apidrive.directory.files.rewind.Preview.Item;

/** Describes a planned undo by the effects of a {@link Preview}. */
record UndoEffects(Tree tree, Set<Long> shared) {
    private static final String SHARED = """
            SELECT entry FROM directory.share JOIN directory.right_in_force USING (space, entry, subject)
             WHERE space = ? AND may_see""";

    /** Returns the items of a tree that an {@link UndoPlan} has settled, in no order. */
    static Stream<Item> of(Tree tree, Past past) throws SQLException {
        UndoEffects effects = new UndoEffects(tree,
                Set.copyOf(Sql.rows(past.connection(), SHARED, row -> row.getLong(1), past.space())));
        return tree.all().stream().filter(node -> node.goal != null && !node.goal.key().isEmpty())
                .flatMap(node -> effects.of(node).stream().map(effect -> effects.item(effect, node)));
    }

    private List<Effect> of(Node node) {
        boolean isLive = tree.isLive(node);
        boolean arrives = node.isSettled && node.arrives();
        boolean entersFolder = arrives && (!isLive || node.goal.parent() != node.last.parent());
        List<Effect> effects = new ArrayList<>();
        if (arrives) {
            effects.add(isLive ? Effect.MOVE : Effect.RESTORE);
        }
        if (node.isReverted()) {
            effects.add(Effect.REVERT);
        }
        if (isLive && tree.needsRemoval(node)) {
            effects.add(Effect.TRASH);
        }
        if (node.isLost && (node.isSettled || node.move == Move.RETURN)) {
            effects.add(Effect.LOST);
        }
        if (node.isOlder && node.isSettled) {
            effects.add(Effect.OLDER);
        }
        if ((entersFolder || node.isReverted())
                && tree.upFrom(node, above -> above.goal).anyMatch(above -> shared.contains(above.entry))) {
            effects.add(Effect.SHARED);
        }
        if (node.isKept) {
            effects.add(Effect.KEPT);
        }
        return effects;
    }

    private Item item(Effect effect, Node node) {
        return new Item(effect, node.entry, path(node, above -> effect == Effect.TRASH ? above.last : above.goal),
                effect == Effect.MOVE ? Optional.of(path(node, above -> above.last)) : Optional.empty());
    }

    private String path(Node node, Function<Node, Place> place) {
        Deque<String> keys = new ArrayDeque<>();
        tree.upFrom(node, place).map(place).takeWhile(Objects::nonNull).forEach(above -> keys.push(above.key()));
        return String.join("", keys);
    }
}
