package apidrive.backup.nextcloud.people;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import apidrive.backup.nextcloud.source.Report;
import apidrive.common.text.LowerCase;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.people.account.AccountNames;
import apidrive.directory.people.imported.KnownAccount;
import apidrive.directory.people.provider.ImportedLinks.Subject;

/**
 * Decides which account of the drive each person and group of Nextcloud gets. An existing account is used only if an
 * earlier run has brought it, or if it has the same id at the identity provider. An equal name proves nothing.
 */
final class Plan {
    private static final Report.Reason RENAMED = new Report.Reason(
            "These get another short name. People can still sign in with the old one, and their devices keep it.",
            "You can rename them on the admin page.");
    private static final Report.Reason CLASH = new Report.Reason(
            "These people get another short name, because the drive has an account with theirs, which is unchanged.",
            "Tell them to sign in with the new name, or rename the other account before the first run.");
    private static final Report.Reason EXISTING = new Report.Reason(
            "These arrive in an account or group that the drive has, because the identity provider gives both one id.",
            "Check that this is right. A file or folder there gets a number if Nextcloud has one with its name.");
    private static final Report.Reason NO_PROVIDER = new Report.Reason(
            "These are not linked yet, because their identity provider is not set up on the drive, or is turned off.",
            "Set up the provider that Nextcloud uses under Single sign-on first, and then run the import again.");
    private static final Report.Reason EMAIL = new Report.Reason(
            "These e-mail addresses do not arrive, because they are malformed, or stand for another account too.",
            "Give each person an address of their own in Nextcloud, and run the import again.");

    private final Users users;
    private final DriveAccounts drive;
    private final Map<User, KnownAccount> existing = new HashMap<>();
    private final Map<User, String> names = new HashMap<>();
    private final Map<User, String> emails = new HashMap<>();
    /** All that leads to an account at a sign-in: names, and e-mail addresses. The values are names. */
    private final Map<String, String> taken = new HashMap<>();

    Plan(Users users, DriveAccounts drive, Report report) {
        this.users = users;
        this.drive = drive;
        for (KnownAccount account : drive.accounts()) {
            taken.put(account.name(), account.name());
            account.email().ifPresent(address -> taken.put(address, account.name()));
        }
        List<User> all = Stream.concat(users.people.values().stream(), users.groups.values().stream()).toList();
        findExisting(all, report);
        Set<String> ofDrive = new HashSet<>(taken.keySet());
        for (User person : users.people.values()) {  // first, so that no derived name takes one of these
            Account.parseName(person.id()).filter(name -> !SingleSignOn.isOpaque(name) && isFree(name))
                    .filter(_ -> !names.containsKey(person)).ifPresent(name -> give(person, name));
        }
        all.stream().filter(user -> !names.containsKey(user)).forEach(user -> give(user, freeName(user)));
        for (User user : all) {
            String former = LowerCase.of(user.id());
            if (!name(user).equals(former)) {
                report.add(!user.isGroup() && ofDrive.contains(former) ? CLASH : RENAMED, user + ": " + name(user));
            }
            if (user.subject().isPresent() && subject(user).isEmpty()) {
                report.add(NO_PROVIDER, user.toString());
            }
        }
        chooseEmails(report);
    }

    String name(User user) {
        return names.get(user);
    }

    Optional<String> email(User user) {
        return Optional.ofNullable(emails.get(user));
    }

    /** Returns the account as it was before this run; empty if it is new. */
    Optional<KnownAccount> existing(User user) {
        return Optional.ofNullable(existing.get(user));
    }

    /** Returns the id at the provider, if the drive has that provider. */
    Optional<Subject> subject(User user) {
        return user.subject().filter(subject -> users.signOn.isSetUp(subject, drive.issuers()));
    }

    /** Returns the people of earlier runs whom Nextcloud no longer has. */
    List<KnownAccount> deleted() {
        return drive.accounts().stream().filter(account -> !account.isGroup()
                && account.sourceId().filter(uid -> !users.people.containsKey(uid)).isPresent()).toList();
    }

    private void findExisting(List<User> all, Report report) {
        List<String> prefixes = all.stream().flatMap(user -> subject(user).flatMap(Subject::hashPrefix).stream())
                .distinct().toList();
        Map<List<?>, KnownAccount> byId = new HashMap<>();
        for (KnownAccount account : drive.accounts()) {
            account.sourceId().ifPresent(id -> byId.put(List.of(account.isGroup(), id), account));
            for (String subject : account.subjects()) {
                String[] parts = subject.split(" ", 2);
                Stream.concat(Stream.of(parts[1]), prefixes.stream().map(prefix -> Secret.hash(prefix + parts[1])))
                        .forEach(id -> byId.put(List.of(account.isGroup(), parts[0], id), account));
            }
        }
        for (User user : all) {
            Optional.ofNullable(byId.get(List.of(user.isGroup(), user.id()))).or(() -> subject(user)
                    .map(subject -> byId.remove(List.of(user.isGroup(), subject.kind().text(), subject.id()))))
                    .ifPresent(account -> {
                        existing.put(user, account);
                        names.put(user, account.name());
                        if (account.sourceId().isEmpty()) {
                            report.add(EXISTING, user + ": " + account.name());
                        }
                    });
        }
    }

    private String freeName(User user) {
        String wanted = AccountNames.derive(user.nameHint()).orElse(user.isGroup() ? "group" : "user");
        String stem = user.isGroup() && !isFree(wanted) ? wanted.replaceFirst("(?<=^.{50}).*", "") + "-group" : wanted;
        String name = stem;
        for (int number = 2; !isFree(name); number++) {
            name = stem + number;
        }
        return name;
    }

    private boolean isFree(String name) {
        return !AccountNames.isReserved(name) && !taken.containsKey(name);
    }

    private void give(User user, String name) {
        names.put(user, name);
        taken.put(name, name);
    }

    /** Like Nextcloud, the drive lets a person sign in with an address only if no other person has it. */
    private void chooseEmails(Report report) {
        Map<String, Long> uses = users.people.values().stream()
                .flatMap(person -> person.email().flatMap(Account::parseEmail).stream())
                .collect(groupingBy(address -> address, counting()));
        for (User person : users.people.values()) {
            person.email().ifPresent(sent -> Account.parseEmail(sent).filter(address -> uses.get(address) == 1)
                    .filter(address -> taken.getOrDefault(address, name(person)).equals(name(person)))
                    .ifPresentOrElse(address -> emails.put(person, address),
                            () -> report.add(EMAIL, person + ": " + sent)));
        }
    }
}
