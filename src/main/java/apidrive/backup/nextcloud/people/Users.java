package apidrive.backup.nextcloud.people;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.backup.nextcloud.source.Report;
import apidrive.common.sql.Sql;
import apidrive.common.text.LowerCase;
import apidrive.directory.people.provider.ImportedLinks.Subject;

/** Reads the people and groups of a Nextcloud, and reports what does not arrive of them. */
final class Users {
    private static final Pattern SIZE = Pattern.compile("(\\d{1,19}(?:\\.\\d+)?) *([kmgtp]?)b?");
    private static final String PREFERENCES = """
            SELECT userid, configkey, configvalue FROM oc_preferences
             WHERE appid = 'settings' AND configkey = 'email' OR appid = 'files' AND configkey = 'quota'
                OR appid = 'core' AND configkey = 'enabled'
                OR appid = 'user_ldap' AND configkey IN ('displayName', 'uid', 'isDeleted')""";
    private static final String SECOND_FACTORS =
            "SELECT uid FROM oc_twofactor_providers WHERE enabled = 1 AND provider_id <> 'backup_codes'";
    private static final Report.Reason NO_PASSWORD = new Report.Reason(
            "These passwords do not arrive, because of a second factor or of the kind of their hash.",
            "The people get a password link in the run during which Nextcloud is in maintenance mode.");
    private static final Report.Reason SECOND_FACTOR = new Report.Reason("Second factors do not arrive.",
            "Ask these people to set one up again, or require one of everybody on the admin page.");
    private static final Report.Reason NO_ID = new Report.Reason(
            "These arrive without a link to their identity provider, because Nextcloud knows them by another id.",
            "Link them under Single sign-on on the admin page. People appear there when they try to sign in.");
    private static final Report.Reason OTHER_APP = new Report.Reason(
            "These accounts arrive disabled, because an unknown or disabled app of Nextcloud signs them in.",
            "Enable those that are in use, and give them a password link or link them to a provider.");
    private static final Report.Reason GROUP_ADMINISTRATOR = new Report.Reason(
            "Administrators of single groups arrive without that right, because the drive has no such role.",
            "To let them add and remove members, make them managers of their groups.");
    private static final Report.Reason QUOTA = new Report.Reason("These quotas are no sizes, and do not arrive.",
            "Set them on the admin page.");

    final Map<String, User> people = new TreeMap<>();
    final Map<String, User> groups = new TreeMap<>();
    /** The uids in each group, by its gid. */
    final Map<String, Set<String>> members = new TreeMap<>();
    final SingleSignOn signOn;

    private final Nextcloud nextcloud;
    private final Report report;
    private final Map<List<String>, String> preferences = new HashMap<>();
    private final Set<String> withSecondFactor = new TreeSet<>();
    private final String defaultQuota;

    Users(Nextcloud nextcloud, Report report) {
        this.nextcloud = nextcloud;
        this.report = report;
        signOn = new SingleSignOn(nextcloud, report);
        defaultQuota = nextcloud.appSetting("files", "default_quota").orElse("none");
        nextcloud.each(PREFERENCES,
                row -> preferences.put(List.of(row.getString(1), row.getString(2)), row.getString(3)));
        nextcloud.each(SECOND_FACTORS, row -> withSecondFactor.add(row.getString(1)));
        readPeople();
        readGroups();
        withSecondFactor.stream().filter(people::containsKey)
                .forEach(uid -> report.add(SECOND_FACTOR, people.get(uid).toString()));
        if (nextcloud.config().text("twofactor_enforced").equals(Optional.of("true"))) {
            report.add(SECOND_FACTOR, "the rule that requires one");
        }
    }

    private void readPeople() {
        nextcloud.each("SELECT uid, displayname, password FROM oc_users",
                row -> addLocal(row.getString(1), row.getString(2), row.getString(3)));
        boolean hasLdap = isEnabled("user_ldap");
        eachIn("oc_ldap_user_mapping", "owncloud_name, directory_uuid", row -> addExternal(row.getString(1),
                preference(row.getString(1), "displayName").orElse(null), SingleSignOn.ofLdap(row.getString(2)),
                hasLdap));
        boolean hasOidc = isEnabled("user_oidc");
        eachIn("oc_user_oidc", "user_id, display_name",
                row -> addExternal(row.getString(1), row.getString(2), signOn.ofOidc(row.getString(1)), hasOidc));
        eachIn("oc_accounts", "uid", row -> addExternal(row.getString(1), null, Optional.empty(), false));
    }

    private void addLocal(String uid, String displayName, String stored) {
        Optional<String> hash = Nextcloud.argon2id(stored).filter(_ -> !withSecondFactor.contains(uid));
        String label = User.label(displayName, uid);
        User person = new User(uid, false, nameHint(uid, label), label, preference(uid, "email"), isDisabled(uid),
                hash, hash.isEmpty(), quota(uid), Optional.empty());
        people.put(uid, person);
        if (person.needsLink()) {
            report.add(NO_PASSWORD, person.toString());
        }
    }

    private void addExternal(String uid, String displayName, Optional<Subject> subject, boolean canSignIn) {
        if (people.containsKey(uid)) {
            return;
        }
        String label = User.label(displayName, uid);
        User person = new User(uid, false, nameHint(uid, label), label, preference(uid, "email"),
                !canSignIn || isDisabled(uid), Optional.empty(), false, quota(uid), subject.filter(_ -> canSignIn));
        people.put(uid, person);
        if (person.subject().isEmpty()) {
            report.add(canSignIn ? NO_ID : OTHER_APP, person.toString());
        }
    }

    private void readGroups() {
        eachIn("oc_groups", "gid, displayname",
                row -> groups.put(row.getString(1), User.group(row.getString(1), row.getString(2), Optional.empty())));
        boolean hasLdap = isEnabled("user_ldap");
        eachIn("oc_ldap_group_mapping", "owncloud_name, directory_uuid", row -> {
            User group = User.group(row.getString(1), null,
                    SingleSignOn.ofLdap(row.getString(2)).filter(_ -> hasLdap));
            if (groups.putIfAbsent(group.id(), group) != null || group.subject().isEmpty()) {
                report.add(NO_ID, group.toString());
            }
        });
        groups.keySet().forEach(gid -> members.put(gid, new TreeSet<>()));
        Sql.Visitor addMember = row -> {
            if (members.containsKey(row.getString(1)) && people.containsKey(row.getString(2))) {
                members.get(row.getString(1)).add(row.getString(2));
            }
        };
        eachIn("oc_group_user", "gid, uid", addMember);
        eachIn("oc_ldap_group_membership", "groupid, userid", addMember);
        eachIn("oc_group_admin", "gid, uid",
                row -> report.add(GROUP_ADMINISTRATOR, row.getString(2) + " in " + row.getString(1)));
    }

    private String nameHint(String uid, String displayName) {
        return !SingleSignOn.isOpaque(uid) ? uid : preference(uid, "uid")
                .or(() -> preference(uid, "email").map(address -> address.split("@", 2)[0])).orElse(displayName);
    }

    private boolean isDisabled(String uid) {
        return !preference(uid, "enabled").orElse("true").equals("true")
                || preference(uid, "isDeleted").equals(Optional.of("1"));
    }

    /** Nextcloud's units are powers of 1,024. */
    private Optional<Long> quota(String uid) {
        String text = preference(uid, "quota").filter(own -> !own.equals("default")).orElse(defaultQuota);
        Matcher size = SIZE.matcher(LowerCase.of(text.strip()));
        if (!size.matches()) {
            if (!text.equals("none")) {
                report.add(QUOTA, uid + ": " + text);
            }
            return Optional.empty();
        }
        long unit = 1L << 10 * (size.group(2).isEmpty() ? 0 : 1 + "kmgtp".indexOf(size.group(2)));
        return Optional.of(new BigDecimal(size.group(1)).multiply(BigDecimal.valueOf(unit))
                .min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue());
    }

    private Optional<String> preference(String uid, String key) {
        return Optional.ofNullable(preferences.get(List.of(uid, key))).filter(text -> !text.isBlank());
    }

    /** The value is "yes", or a list of groups. */
    private boolean isEnabled(String app) {
        return !nextcloud.appSetting(app, "enabled").orElse("no").equals("no");
    }

    private void eachIn(String table, String columns, Sql.Visitor visitor) {
        if (nextcloud.hasTable(table)) {
            nextcloud.each("SELECT " + columns + " FROM " + table, visitor);
        }
    }
}
