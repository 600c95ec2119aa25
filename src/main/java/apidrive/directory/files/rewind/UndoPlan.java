package apidrive.directory.files.rewind;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.files.rewind.Node.Move;
import apidrive.directory.files.rewind.Node.Place;
import apidrive.directory.files.rewind.Node.State;
import apidrive.directory.files.rewind.UndoScope.Grant;

/**
 * Decides where the entries of an undo go. The {@link Tree} says for each entry alone where it was before the actor
 * came. The rules here make those places fit the work of others, and {@link Names} gives each place to one entry.
 */
final class UndoPlan {
    private final Tree tree;
    private final Map<Long, List<Grant>> grants;

    private UndoPlan(Tree tree, List<Grant> grants) {
        this.tree = tree;
        this.grants = grants.stream().collect(Collectors.groupingBy(Grant::entry));
    }

    /** Reads the tree, and applies the rules to its nodes. Returns the steps in their order, without numbers. */
    static Stream<Step> settle(Tree tree, UndoScope scope) throws SQLException {
        tree.read();
        UndoPlan plan = new UndoPlan(tree, scope.grants());
        if (!scope.grants().contains(Grant.all(tree.top().entry))) {
            tree.all().stream().filter(node -> node.touchedAt != null).forEach(plan::limitToRights);
        }
        plan.returning().forEach(plan::removeIfItCameFromTheTrash);
        plan.breakCircles();
        tree.all().stream().filter(node -> node.usedAt != null).forEach(plan::keepWithItsFolders);
        plan.returning().stream().map(node -> Map.entry(plan.upByGoal(node).count(), node))
                .sorted(Map.Entry.comparingByKey()).forEach(deeper -> plan.findFolder(deeper.getValue()));
        List<List<Node>> levels = new Names(tree, scope.past().isEncrypted()).settle();
        // A merged folder goes late, when it is outside the trash: the log has no rows for what happens in there.
        return Stream.of(plan.removals(node -> !node.isMerged), plan.arrivals(levels),
                plan.removals(node -> node.isMerged), plan.reverts()).flatMap(steps -> steps);
    }

    /** The caller undoes only what it may change now, and learns nothing of the rest. */
    private void limitToRights(Node node) {
        if (node.move != Move.NONE && !(mayMove(node, node.last) && mayMove(node, node.goal))) {
            node.move = Move.NONE;
            node.goal = node.last;
            node.usedAt = Instant.MAX;
        }
        if (node.isOlder && !rightsTo(node, Instant.EPOCH).has(Right.READ)) {  // it may be from before the share
            node.version = 0;
            node.isLost = true;
            node.isOlder = false;
        }
        Rights rights = rightsTo(node, node.touchedAt);
        if (!rights.has(Right.READ) || !rights.has(Right.CHANGE)) {
            node.version = 0;
            node.isLost = false;
            node.isOlder = false;
            node.isKept = false;
        }
    }

    private boolean mayMove(Node node, Place place) {
        boolean isRename =
                node.move == Move.RETURN && node.state == State.PLACED && node.goal.parent() == node.last.parent();
        Rights rights = rightsTo(tree.get(place.parent()), node.touchedAt);
        return rights.has(Right.READ) && rights.has(Right.CHANGE)
                && (isRename || rights.has(Right.ADD) && rights.has(Right.DELETE));
    }

    /** What has been deleted has the rights of the folder that it was in. */
    private Rights rightsTo(Node node, Instant changedAt) {
        return tree.upFrom(node, above -> above.last)
                .filter(above -> grants.containsKey(above.entry) && tree.isLive(above))
                .flatMap(above -> grants.get(above.entry).stream()).filter(grant -> grant.since().isBefore(changedAt))
                .map(Grant::rights).reduce(Rights.NONE, Rights::or);
    }

    /** What the actor has taken out of a deleted folder goes back to the trash. */
    private void removeIfItCameFromTheTrash(Node node) {
        obstacleAbove(node).filter(Node::staysDeleted).ifPresent(folder -> removeWith(node, folder));
    }

    /**
     * Removes a node whose goal is below a folder that is in the trash after the undo, and returns true. Returns false
     * instead if the node, or a folder between the two, had left before others deleted that folder.
     */
    private boolean removeWith(Node node, Node folder) {
        Instant since = folder.staysDeleted() ? folder.deletedAt : folder.absentSince;
        if (upByGoal(node).takeWhile(below -> below != folder)
                .anyMatch(below -> below.move == Move.RETURN && below.displacedAt.isBefore(since))) {
            return false;
        }
        node.remove();
        node.absentSince = since;
        return true;
    }

    /** A folder cannot return into one that others have moved into it. */
    private void breakCircles() {
        boolean wasBroken = true;
        while (wasBroken) {
            wasBroken = false;
            for (Node node : returning()) {
                if (node.isFolder() && !node.goal.equals(node.last) && upByGoal(node).skip(1).anyMatch(node::equals)) {
                    node.keep();
                    node.isKept = true;
                    node.usedAt = Instant.MAX;
                    wasBroken = true;
                }
            }
        }
    }

    /** What the actor has brought stays if others have worked on it or in it since, and so do the folders above. */
    private void keepWithItsFolders(Node used) {
        boolean isStaying = false;
        for (Node node : upByGoal(used).takeWhile(above -> !above.staysDeleted()).toList()) {
            if (node.move == Move.REMOVE) {
                isStaying |= !used.usedAt.isBefore(node.displacedAt) && !(node == used && node.isChosen);
                if (!isStaying) {
                    return;
                }
                node.keep();
            }
        }
    }

    /**
     * An entry shares the fate of a folder that the undo removes, unless it had left before others deleted that. If
     * others have deleted its folder, it gets a new one with the same path, unless they have deleted the entry too.
     * Call this for the folders above first.
     */
    private void findFolder(Node node) {
        Optional<Node> obstacle = obstacleAbove(node);
        if (obstacle.isEmpty() || node.state == State.GONE && !node.isFolder()) {
            return;
        }
        if (obstacle.get().move == Move.REMOVE && removeWith(node, obstacle.get())) {
            return;
        }
        if (isDeletedWithFolderByOthers(node)) {
            node.keep();
        } else {
            node.returnTo(new Place(liveFolder(tree.get(node.goal.parent())).entry, node.goal.key()));
        }
    }

    private boolean isDeletedWithFolderByOthers(Node node) {
        return node.state == State.PLACED && tree.upFrom(node, above -> above.last)
                .filter(above -> above.state != State.PLACED).findFirst().filter(Node::staysDeleted).isPresent();
    }

    /** Returns the folder itself if it is outside the trash after the undo; otherwise a new one with its path. */
    private Node liveFolder(Node folder) {
        if (upByGoal(folder).noneMatch(UndoPlan::isObstacle)) {
            return folder;
        }
        if (folder.goal == null) {
            return tree.top();
        }
        if (tree.get(-folder.entry) == null) {
            Node created = new Node(-folder.entry, State.GONE,
                    new Place(liveFolder(tree.get(folder.goal.parent())).entry, folder.goal.key()));
            created.returnTo(created.last);
            tree.add(created);
        }
        return tree.get(-folder.entry);
    }

    /** The nearest folder above a node's goal that is in the trash after the undo. */
    private Optional<Node> obstacleAbove(Node node) {
        return upByGoal(node).skip(1).filter(UndoPlan::isObstacle).findFirst();
    }

    private static boolean isObstacle(Node folder) {
        return folder.move == Move.REMOVE || folder.staysDeleted();
    }

    private Stream<Node> upByGoal(Node node) {
        return tree.upFrom(node, above -> above.goal);
    }

    private List<Node> returning() {
        return tree.all().stream().filter(node -> node.move == Move.RETURN).toList();
    }

    private Stream<Step> removals(Predicate<Node> which) {
        return tree.all().stream().filter(tree::needsRemoval).filter(which)
                .sorted(Comparator.comparingLong(node -> node.entry))
                .map(node -> new Step(0, Step.Kind.TRASH, 0, node.entry, node.last.parent(), node.last.key(), 0));
    }

    private Stream<Step> arrivals(List<List<Node>> levels) {
        return IntStream.range(0, levels.size()).boxed().flatMap(depth -> levels.get(depth).stream()
                .filter(Node::arrives)
                .map(node -> new Step(0, Step.Kind.PLACE, depth, node.entry, node.goal.parent(), node.goal.key(), 0)));
    }

    private Stream<Step> reverts() {
        return tree.all().stream().filter(Node::isReverted)
                .map(node -> new Step(0, Step.Kind.REVERT, 0, node.entry, 0, null, node.version));
    }
}
