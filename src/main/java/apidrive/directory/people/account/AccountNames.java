package apidrive.directory.people.account;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NAME_TAKEN;
import static java.util.stream.Collectors.joining;

import java.sql.Connection;
import java.sql.SQLException;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Sql;
import apidrive.common.text.LowerCase;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.protocols.legacy.HifadhiSpace;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;

/** Decides which names a new account or group can get. Methods take names in lower case. */
public final class AccountNames {
    /** The name of the account that owns the access key from the settings. No other account can have it. */
    public static final String OF_SETTINGS = "s3";

    private static final int MAX_DERIVED = 56;  // characters; leaves room for a number
    private static final String LETTERS = "ßæœøłđðþıабвгдежзиклмнопрстуфхцчшщъыьэюяєіґђјљњћџαβγδεζηθικλμνξοπρστυφχψω";
    /** The spelling in ASCII of each of the {@link #LETTERS}. */
    private static final List<String> SPELLINGS = Splitter.on(',').splitToList("ss,ae,oe,o,l,d,d,th,i,"
            + "a,b,v,g,d,e,zh,z,i,k,l,m,n,o,p,r,s,t,u,f,kh,ts,ch,sh,shch,,y,,e,yu,ya,ye,i,g,dj,j,lj,nj,c,dz,"
            + "a,v,g,d,e,z,i,th,i,k,l,m,n,x,o,p,r,s,t,y,f,ch,ps,o");
    /** The names in logs of actors that are no accounts. */
    private static final Pattern OTHER_ACTORS = Pattern.compile(
            "(link|server) .*|command line|first start|lifecycle rule|single sign-on|software upgrade|sync app");
    private static final String IS_TAKEN = "SELECT FROM directory.space WHERE name = ?";
    private static final String IS_ADDRESS = "SELECT FROM directory.account WHERE email = ?";
    private static final String IS_FORMER = "SELECT FROM directory.former_name WHERE name = ?";

    private AccountNames() {
    }

    /** Whether no account may have this name. */
    public static boolean isReserved(String name) {
        return FilePath.isPublic(name) || List.of(Subjects.EVERYBODY, HifadhiSpace.NAME, OF_SETTINGS).contains(name)
                || OTHER_ACTORS.matcher(name).matches();
    }

    /** Whether a name is neither reserved nor in use. */
    public static boolean isFree(Connection connection, String name) throws SQLException {
        return !isReserved(name) && !Sql.exists(connection, IS_TAKEN, name);
    }

    /** Returns a name in lower case, as it is stored. Throws MALFORMED. */
    static String require(String text) {
        return Account.parseName(text).orElseThrow(() -> MALFORMED.because("a name has 1 to 64 letters (a-z), digits, "
                + "dots, hyphens, underscores, spaces or @, and begins with a letter or digit")
                .withReason("account-name"));
    }

    /** Throws NAME_TAKEN unless a name is free, and is no other e-mail address than {@code ownAddress}. */
    static void requireFree(Connection connection, String name, Optional<String> ownAddress) throws SQLException {
        if (!isFree(connection, name)
                || !ownAddress.equals(Optional.of(name)) && isAddress(connection, name)) {
            throw taken(name);
        }
    }

    /** Whether an account has this text as its e-mail address. */
    public static boolean isAddress(Connection connection, String name) throws SQLException {
        return Sql.exists(connection, IS_ADDRESS, name);
    }

    static ProblemException taken(String name) {
        return NAME_TAKEN.because("the name '" + name + "' is in use");
    }

    /**
     * Returns a name that a new account or group can get, derived from a text in any script. It has a number at its
     * end if the plain one is in use, or was lately. "财务部" gives {@code id-} and a hash.
     */
    public static String freeName(Connection connection, String text) throws SQLException {
        String wanted = derive(text).orElseGet(() -> "id-" + Integer.toHexString(text.hashCode()));
        String name = wanted;
        for (int number = 2; !mayRegister(connection, name); number++) {
            name = wanted + number;
        }
        return name;
    }

    /** Returns {@code koln} for "Köln"; empty without a digit or a Latin, Greek or Cyrillic letter. */
    public static Optional<String> derive(String text) {
        String spelled = LowerCase.of(Normalizer.normalize(text, Normalizer.Form.NFKD)).replaceAll("\\p{M}", "")
                .chars().mapToObj(AccountNames::spell).collect(joining());
        String name = CharMatcher.anyOf("._-").trimFrom(spelled.replaceAll("[^a-z0-9._]+", "-"));
        return Optional.of(name.substring(0, Math.min(name.length(), MAX_DERIVED))).filter(_ -> !name.isEmpty());
    }

    private static String spell(int letter) {
        int index = LETTERS.indexOf(letter);
        return index < 0 ? Character.toString(letter) : SPELLINGS.get(index);
    }

    /** Whether a name is free, and was not {@linkplain #wasInUse in use lately}. */
    public static boolean mayRegister(Connection connection, String name) throws SQLException {
        // In this order, so that a deletion between the two queries is seen.
        return isFree(connection, name) && !wasInUse(connection, name);
    }

    /** Whether an account had this name before it was renamed, or until it was deleted in the last 30 days. */
    static boolean wasInUse(Connection connection, String name) throws SQLException {
        return Sql.exists(connection, IS_FORMER, name) || Audit.wasDeletedLately(connection, name);
    }
}
