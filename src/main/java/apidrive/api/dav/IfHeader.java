package apidrive.api.dav;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.PRECONDITION_FAILED;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import apidrive.directory.base.path.FilePath;

/**
 * The header {@code If} (RFC 4918 §10.4): lists of conditions, of which one list must be true. No token is true of a
 * file without a lock, so a client whose lock has ended cannot overwrite newer changes.
 */
record IfHeader(List<ConditionList> lists) {
    private static final int MAX_LISTS = 100;  // each can cost some queries
    private static final String CONDITION_SYNTAX = "\\s*+((?i:not))?\\s*+(?:<([^>]++)>|\\[([^\\]]++)])";
    private static final Pattern CONDITION = Pattern.compile(CONDITION_SYNTAX);
    private static final Pattern LIST =
            Pattern.compile("\\s*+(?:<([^>]++)>)?\\s*+\\(((?:" + CONDITION_SYNTAX + "){1,100}+)\\s*+\\)\\s*+");

    /** The entity tag of a file, and the tokens of the locks that cover it. */
    record State(Optional<String> entityTag, List<UUID> tokens) {
        static final State NONE = new State(Optional.empty(), List.of());
    }

    /** Tests a token or an entity tag. Both are empty for a token of another form, such as {@code DAV:no-lock}. */
    record Condition(boolean isNegated, Optional<UUID> token, Optional<String> entityTag) {
        boolean isTrue(State state) {
            boolean matches = token.filter(state.tokens()::contains).isPresent()
                    || entityTag.isPresent() && entityTag.equals(state.entityTag());
            return matches != isNegated;
        }
    }

    /** Conditions that must all be true. {@code path} is empty for a URL outside WebDAV. */
    record ConditionList(Optional<FilePath> path, List<Condition> conditions) {
    }

    /** Reads the header, which is empty if the request has none. Throws MALFORMED. */
    static IfHeader parse(String header, FilePath requestPath, DavUrls urls) {
        List<ConditionList> lists = new ArrayList<>();
        Optional<FilePath> path = Optional.of(requestPath);
        Matcher list = LIST.matcher(header);
        for (int at = 0; at < header.length(); at = list.end()) {
            if (!list.region(at, header.length()).lookingAt() || lists.size() == MAX_LISTS) {
                throw MALFORMED.because("the header If is invalid, or has more than " + MAX_LISTS + " lists");
            }
            if (list.group(1) != null) {
                path = urls.path(list.group(1));
            }
            lists.add(new ConditionList(path, CONDITION.matcher(list.group(2)).results()
                    .map(found -> new Condition(found.group(1) != null,
                            Optional.ofNullable(found.group(2)).flatMap(LockMethods::token),
                            Optional.ofNullable(found.group(3)))).toList()));
        }
        return new IfHeader(lists);
    }

    /** The lock tokens that the client submits: all in the header, whether or not their list is true. */
    Set<UUID> tokens() {
        return lists.stream().flatMap(list -> list.conditions().stream())
                .flatMap(condition -> condition.token().stream()).collect(Collectors.toSet());
    }

    /** The paths whose states {@link #require} needs. */
    List<FilePath> paths() {
        return lists.stream().flatMap(list -> list.path().stream()).distinct().toList();
    }

    /** Throws PRECONDITION_FAILED if the header is false. */
    void require(Map<FilePath, State> states) {
        if (!lists.isEmpty() && lists.stream().noneMatch(list -> list.conditions().stream()
                .allMatch(condition -> condition.isTrue(list.path().map(states::get).orElse(State.NONE))))) {
            throw PRECONDITION_FAILED.because("the header If is false: the file has changed, or the lock has ended");
        }
    }
}
