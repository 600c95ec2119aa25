package apidrive.directory.files.rewind;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import apidrive.common.name.FileName;
import apidrive.directory.files.rewind.Node.Move;
import apidrive.directory.files.rewind.Node.Place;
import apidrive.directory.files.rewind.Node.State;

/**
 * Gives each place of an undo to one entry, from the top folder down. An entry that is there keeps its name. Otherwise
 * the one that had the name last gets it. A folder whose name is taken puts its contents into the other folder, as it
 * does when it is restored from the trash. A file gets a number in its name.
 */
final class Names {
    private static final Comparator<Node> PRIORITY = Comparator.comparing(Node::arrives)
            .thenComparing(node -> Objects.requireNonNullElse(node.displacedAt, Instant.MIN),
                    Comparator.reverseOrder());

    private final Tree tree;
    /** Only clients can make the names of an encrypted space, so there a file without a name stays in the trash. */
    private final boolean isEncrypted;
    /** The nodes that are to be in each folder. */
    private final Map<Long, Set<Node>> contents = new HashMap<>();

    Names(Tree tree, boolean isEncrypted) {
        this.tree = tree;
        this.isEncrypted = isEncrypted;
    }

    /** Returns the nodes that are outside the trash after the undo, by their depth, and marks them as settled. */
    List<List<Node>> settle() throws SQLException {
        tree.all().stream().filter(node -> node.goal != null).forEach(this::enter);
        List<List<Node>> levels = new ArrayList<>();
        List<Node> level = List.of(tree.top());
        while (!level.isEmpty()) {
            levels.add(level);
            List<Node> next = new ArrayList<>();
            for (Node node : level) {
                node.isSettled = true;
                if (contents.containsKey(node.entry)) {
                    next.addAll(settle(node).values());
                }
            }
            level = next;
        }
        return levels;
    }

    private Map<String, Node> settle(Node folder) throws SQLException {
        Set<Node> wanting = contents.remove(folder.entry);
        List<String> keys = wanting.stream().filter(Node::arrives).map(node -> node.goal.key()).toList();
        for (Node holder : tree.named(folder, keys)) {
            if (holder.move == Move.REMOVE && holder.isFolder() && wanting.stream()
                    .anyMatch(node -> node.entry < 0 && node.goal.equals(holder.last))) {
                holder.keep();  // serves as well as a new folder
            }
            if (holder.move == Move.NONE) {
                wanting.add(holder);
            }
        }
        Map<String, Node> named = new LinkedHashMap<>();
        List<Node> nameless = new ArrayList<>();
        for (Node node : wanting.stream().sorted(PRIORITY).toList()) {
            Node holder = named.putIfAbsent(node.goal.key(), node);
            if (holder != null && node.isFolder()) {
                merge(node, holder);
            } else if (holder != null) {
                nameless.add(node);
            }
        }
        for (Node file : nameless) {
            findName(file, folder, named);
        }
        return named;
    }

    private void merge(Node folder, Node into) throws SQLException {
        if (folder.state != State.GONE) {
            tree.children(folder).stream().filter(child -> child.move == Move.NONE).forEach(this::enter);
        }
        for (Node child : Objects.requireNonNullElse(contents.remove(folder.entry), Set.<Node>of())) {
            child.returnTo(new Place(into.entry, child.goal.key()));
            child.displacedAt = Stream.of(child.displacedAt, folder.displacedAt)  // it lost its path with the folder
                    .filter(Objects::nonNull).min(Comparator.naturalOrder()).orElse(null);
            enter(child);
        }
        folder.remove();
        folder.isMerged = true;
    }

    private void findName(Node file, Node folder, Map<String, Node> named) throws SQLException {
        String key = file.goal.key();
        file.isKept = true;
        if (file.isChosen && !named.get(key).arrives()) {
            named.put(key, file).remove();
        } else if (isEncrypted || key.isEmpty()) {
            file.remove();
        } else {
            int number = 2;
            while (!isFree(FileName.numbered(key, number), file, folder, named)) {
                number++;
            }
            file.returnTo(new Place(folder.entry, FileName.numbered(key, number)));
            named.put(file.goal.key(), file);
        }
    }

    private boolean isFree(String key, Node file, Node folder, Map<String, Node> named) throws SQLException {
        return !named.containsKey(key) && tree.named(folder, List.of(key)).stream().allMatch(file::equals);
    }

    /** Notes the goal of a node that is to be outside the trash. Only a folder can be created again. */
    private void enter(Node node) {
        if (node.move != Move.REMOVE && !node.staysDeleted() && (node.state != State.GONE || node.isFolder())) {
            contents.computeIfAbsent(node.goal.parent(), _ -> new LinkedHashSet<>()).add(node);
        }
    }
}
