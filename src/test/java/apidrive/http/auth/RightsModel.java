package apidrive.http.auth;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Models files, shares and the group {@code team}, and derives rights from them. Paths begin with the space. */
final class RightsModel {
    static final List<String> ALL = List.of("see", "read", "add", "change", "delete");

    /** {@code subject} is a person, {@code team}, {@code everybody}, or the path of a link. */
    record Share(String id, String path, String subject, Set<String> rights, String creator) {
    }

    /** The content of each file by path. A folder's path ends in a slash, and its content is empty. */
    final TreeMap<String, String> entries = new TreeMap<>(Map.of("team/", "", "ada/", ""));
    final List<Share> shares = new ArrayList<>();
    final Set<String> members = new HashSet<>();

    static boolean contains(String outer, String path) {
        return outer.endsWith("/") ? path.startsWith(outer) : path.equals(outer);
    }

    boolean owns(String person, String path) {
        return path.startsWith(person + "/") || path.startsWith("team/") && members.contains(person);
    }

    /** A link, or a share with everybody, works only while its creator may share. */
    boolean works(Share share) {
        boolean isLink = share.subject().startsWith("/s/") || share.subject().equals("everybody");
        return !isLink || owns(share.creator(), share.path());
    }

    /** {@code actor} is a person or the path of a link. */
    boolean allows(String actor, String path, String... needed) {
        Set<String> rights = new HashSet<>(owns(actor, path) ? ALL : List.of());
        shares.stream().filter(share -> contains(share.path(), path) && works(share))
                .filter(share -> share.subject().equals(actor)
                        || share.subject().equals("team") && members.contains(actor)
                        || share.subject().equals("everybody") && !actor.startsWith("/s/"))
                .forEach(share -> rights.addAll(share.rights()));
        if (!Set.of("add").containsAll(rights)) {
            rights.add("see");
        }
        return rights.containsAll(List.of(needed));
    }

    boolean hasRight(String actor, String path) {
        return allows(actor, path, "see") || allows(actor, path, "add");
    }

    /** Whether the actor has a right to the folder, or to anything in it. */
    boolean hasRightWithin(String actor, String folder) {
        return entries.keySet().stream().anyMatch(path -> contains(folder, path) && hasRight(actor, path));
    }

    void move(String from, String to) {
        List.copyOf(entries.keySet()).stream().filter(path -> contains(from, path))
                .forEach(path -> entries.put(to + path.substring(from.length()), entries.remove(path)));
        shares.replaceAll(share -> !contains(from, share.path()) ? share : new Share(share.id(),
                to + share.path().substring(from.length()), share.subject(), share.rights(), share.creator()));
    }

    /** Before a move to another space: ends the shares whose creator may not share there, or whose subject owns it. */
    void endSharesForMove(String from, String to) {
        shares.removeIf(share -> contains(from, share.path())
                && (!owns(share.creator(), to) || to.startsWith(share.subject() + "/")));
    }

    void delete(String deleted) {
        entries.keySet().removeIf(path -> contains(deleted, path));
        shares.removeIf(share -> contains(deleted, share.path()));
    }

    void leave(String person) {
        members.remove(person);
        shares.removeIf(share -> share.creator().equals(person) && share.subject().equals(person)
                && !owns(person, share.path()));
    }
}
