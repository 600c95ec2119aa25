package apidrive.directory.files.rewind;

import java.util.Set;

/**
 * The filter that makes a rewind an undo: only the changes of one actor go back.
 *
 * @param actor       the {@linkplain Actor#id id} of the actor, or the short name of a person
 * @param chosen      the ids of {@linkplain Preview.Effect#KEPT kept} entries that go back all the same
 * @param isAllChosen whether all of those do
 */
public record Undo(String actor, Set<Long> chosen, boolean isAllChosen) {
}
