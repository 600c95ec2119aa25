package apidrive.directory.base.right;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.directory.base.path.FilePath;

/** What a caller may do with a file or folder. */
public record Rights(Set<Right> granted) {
    public static final Rights NONE = new Rights(Set.of());
    public static final Rights ALL = new Rights(Set.of(Right.values()));

    /** Adds SEE, if READ, CHANGE or DELETE is granted. */
    public Rights {
        Set<Right> all = EnumSet.noneOf(Right.class);
        all.addAll(granted);
        if (all.contains(Right.READ) || all.contains(Right.CHANGE) || all.contains(Right.DELETE)) {
            all.add(Right.SEE);
        }
        granted = Collections.unmodifiableSet(all);
    }

    /** Reads the columns {@code may_see} to {@code may_delete}. Null, from an outer join, means false. */
    public static Rights of(ResultSet row) throws SQLException {
        Set<Right> granted = EnumSet.noneOf(Right.class);
        for (Right right : Right.values()) {
            if (row.getBoolean("may_" + right.text())) {
                granted.add(right);
            }
        }
        return new Rights(granted);
    }

    /** Reads rights in which the bit {@code 1 << n} is the {@link Right} with the ordinal {@code n}. */
    public static Rights ofBits(int bits) {
        return new Rights(Stream.of(Right.values()).filter(right -> (bits & 1 << right.ordinal()) != 0)
                .collect(Collectors.toSet()));
    }

    public boolean has(Right right) {
        return granted.contains(right);
    }

    /** The names of the rights, in the order of {@link Right}. */
    public List<String> texts() {
        return granted.stream().map(Right::text).toList();
    }

    /** Throws FORBIDDEN with the first right that is missing. The error is the same whether or not the path exists. */
    public void require(FilePath path, Right... needed) {
        for (Right right : needed) {
            if (!has(right)) {
                boolean isUploaderRight = path.isPublic() && (right == Right.CHANGE || right == Right.DELETE);
                throw FORBIDDEN.because("you do not have the right '" + right.text() + "' here" + (isUploaderRight
                        ? "; only administrators and the uploader have it. The uploader signs in, or sends the header "
                                + "Apidrive-Secret" : ""));
            }
        }
    }

    Rights and(Rights other) {
        return other.granted.containsAll(granted) ? this
                : new Rights(granted.stream().filter(other::has).collect(Collectors.toSet()));
    }

    public Rights or(Rights other) {
        return new Rights(Stream.concat(granted.stream(), other.granted.stream()).collect(Collectors.toSet()));
    }
}
