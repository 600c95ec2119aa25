package apidrive.directory.base.right;

import static apidrive.common.problem.Problem.BUCKET_NOT_FOUND;
import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import apidrive.common.problem.ProblemException;
import apidrive.common.text.Keyword;
import apidrive.directory.base.path.FilePath;

/**
 * The part of its account's rights that a token, an app password or an access key has. It never adds a right.
 *
 * @param folder the only folder in which the credential works; empty for all that the account may use
 */
public record CredentialLimit(Optional<Folder> folder, Access access) {
    /** The limit of a session, and of a credential with all rights of its account. */
    public static final CredentialLimit NONE = new CredentialLimit(Optional.empty(), Access.ALL);

    /** What a credential may do with files. */
    public enum Access implements Keyword {
        READ("reading", Right.READ),
        /** Reads, and adds new files and folders; never overwrites, renames or deletes. */
        ADD("reading and adding", Right.READ, Right.ADD),
        ALL("files", Right.values());

        private final String description;
        private final Rights rights;

        Access(String description, Right... rights) {
            this.description = description;
            this.rights = new Rights(Set.of(rights));
        }

        /** Reads {@link #text()}. Throws MALFORMED. */
        public static Access parse(String text) {
            return Keyword.find(values(), text)
                    .orElseThrow(() -> MALFORMED.because("Access must be read, add or all"));
        }
    }

    /**
     * A folder, by its path and by the number of its entry. Both must match, so the credential neither follows the
     * folder to another place, nor passes to another folder with the same path.
     */
    public record Folder(FilePath path, long entry) {
        /** Whether a path is this folder or in it. {@code entries} are those along the path, from the top down. */
        public boolean contains(FilePath other, List<Long> entries) {
            return path.contains(other) && entries.indexOf(entry) == path.keys().size();
        }
    }

    public boolean isLimited() {
        return folder.isPresent() || access != Access.ALL;
    }

    /** Whether the limit only chooses one space, and leaves all rights there. */
    public boolean isWholeSpace() {
        return access == Access.ALL && path().filter(FilePath::isTop).isPresent();
    }

    /** The path of the {@link #folder}. */
    public Optional<FilePath> path() {
        return folder.map(Folder::path);
    }

    /** Whether the limit leaves the credential any public files. */
    public boolean includesPublic() {
        return path().stream().allMatch(FilePath::isPublic);
    }

    /** Returns the rights that remain to everything in the last of the {@code entries} along a path. */
    public Rights within(FilePath path, List<Long> entries, Rights rights) {
        return folder.isEmpty() || folder.get().contains(path, entries) ? rights.and(access.rights) : Rights.NONE;
    }

    /**
     * Returns the rights that remain to the last of the {@code entries} along a path. A credential cannot rename or
     * delete its own folder, which would lock it out.
     */
    public Rights at(FilePath path, List<Long> entries, Rights rights) {
        long last = entries.getLast();
        boolean isOwnFolder = folder.filter(own -> own.entry() == last && !own.path().isTop()).isPresent();
        return within(path, entries, isOwnFolder ? rights.and(Access.ADD.rights) : rights);
    }

    /** Throws FORBIDDEN if the credential is limited. */
    public void requireNone() {
        if (isLimited()) {
            throw refusal();
        }
    }

    /** The error for a request that this limit does not allow. */
    public ProblemException refusal() {
        return FORBIDDEN.because(describe() + ", so it cannot do this");
    }

    /** Adds the limit to an error that it may have caused; returns other errors unchanged. */
    public ProblemException explain(ProblemException error) {
        boolean isSuspect = error.problem() == FORBIDDEN
                || folder.isPresent() && (error.problem() == FILE_NOT_FOUND || error.problem() == BUCKET_NOT_FOUND);
        return isLimited() && isSuspect && !error.detail().startsWith(describe())
                ? error.problem().because(error.detail() + "; " + describe(), error) : error;
    }

    private String describe() {
        return "this credential is limited to " + access.description
                + path().map(path -> " in '" + path.space() + "/" + path + "'").orElse("");
    }
}
