package apidrive.backup.nextcloud.people;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.backup.intake.PeopleDocuments;
import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.backup.nextcloud.source.Report;
import apidrive.backup.nextcloud.source.Target;
import apidrive.common.wire.Document;
import apidrive.directory.people.imported.ImportedDevices.Device;
import apidrive.directory.people.imported.KnownAccount;
import apidrive.directory.people.imported.SourceAccount;
import apidrive.http.FileUrl;

/** The people and groups of a Nextcloud, and their accounts in one drive. For one thread. */
public final class People {
    private static final String ADMINISTRATORS = "admin";
    private static final Report.Reason DELETED = new Report.Reason(
            "These accounts were deleted in Nextcloud after an earlier run. They are disabled, and keep their files.",
            "Hand over or delete them on the admin page.");
    private static final Report.Reason NOT_LINKED = new Report.Reason(
            "These are not linked, because the drive has another decision about their id at the identity provider.",
            "Link the people and map the groups under Single sign-on. Until then, they do not follow the provider.");
    private static final Report.Reason OTHER_TREE = new Report.Reason(
            "These devices are not connected, because their owner's tree differs, and an app would delete files.",
            "Remove the account from each app, and connect the app again with a new folder.");

    private final Nextcloud nextcloud;
    private final Target target;
    private final Report report;
    private final Users users;
    private final Map<String, List<Device>> devices;
    private final String route;
    private final Plan plan;

    /** Reads them, compares them with the accounts of the drive, and chooses the short names. Changes nothing. */
    public People(Nextcloud nextcloud, Target target, Report report) throws InterruptedException {
        this.nextcloud = nextcloud;
        this.target = target;
        this.report = report;
        users = new Users(nextcloud, report);
        report.count("accounts", users.people.size());
        report.count("groups", users.groups.size());
        devices = AppPasswords.read(nextcloud, users.people.keySet(), report);
        route = "/api/admin/import/people/" + FileUrl.encoded(nextcloud.instance());
        plan = new Plan(users, DriveAccounts.read(target, route), report);
        plan.deleted().forEach(account -> report.add(DELETED, account.name()));
    }

    public Set<String> uids() {
        return Collections.unmodifiableSet(users.people.keySet());
    }

    /** Returns the uids in each group, by its gid. */
    public Map<String, Set<String>> groups() {
        return Collections.unmodifiableMap(users.members);
    }

    /** Returns the names of the accounts that an earlier run has brought, by uid. */
    public Map<String, String> earlierAccounts() {
        return users.people.values().stream()
                .filter(person -> plan.existing(person).flatMap(KnownAccount::sourceId).isPresent())
                .collect(toMap(User::id, plan::name));
    }

    /** Creates and updates the groups and accounts, and disables those that Nextcloud has deleted. */
    public Names send() throws InterruptedException {
        for (KnownAccount account : plan.deleted()) {
            SourceAccount deleted = new SourceAccount(account.sourceId().orElseThrow(), false, account.displayName(),
                    Optional.empty(), false, true, Optional.empty(), List.of(), Optional.empty());
            store(deleted, account.name(), Optional.of(account));
            sendDevices(deleted.id(), List.of(), account.devices());
        }
        Names names = new Names(new HashMap<>(), new HashMap<>());
        Map<String, List<UUID>> groupsOf = new HashMap<>();
        for (User group : users.groups.values()) {
            UUID id = store(group, List.of());
            users.members.get(group.id())
                    .forEach(uid -> groupsOf.computeIfAbsent(uid, _ -> new ArrayList<>()).add(id));
            names.groups().put(group.id(), plan.name(group));
        }
        for (User person : users.people.values()) {
            store(person, groupsOf.getOrDefault(person.id(), List.of()));
            names.accounts().put(person.id(), plan.name(person));
        }
        return names;
    }

    /** Sets the quotas. New accounts have none until then, so that all their files arrive. */
    public void sendQuotas() throws InterruptedException {
        for (User person : users.people.values()) {
            if (!person.quota().equals(plan.existing(person).flatMap(KnownAccount::quota))) {
                target.send("PUT", route + "/quota",
                        new Document().with("Id", person.id()).with("Quota", person.quota().orElse(null)));
            }
        }
    }

    /** Brings the app passwords up to date. A person whose tree differs gets none, and loses those of earlier runs. */
    public void sendDevices() throws InterruptedException {
        Set<String> otherTrees = report.otherTrees();
        for (User person : users.people.values()) {
            List<Device> own = devices.get(person.id());
            boolean differs = otherTrees.contains(person.id());
            if (differs) {
                own.forEach(device -> report.add(OTHER_TREE, person.id() + ": " + device.name()));
            }
            sendDevices(person.id(), differs ? List.of() : own,
                    plan.existing(person).map(KnownAccount::devices).orElse(List.of()));
        }
    }

    /**
     * Gives a password link to each person who has no way to sign in. Does so only if Nextcloud is in maintenance
     * mode, because the people should not work in the drive before the last run.
     */
    public void sendPasswordLinks() throws InterruptedException {
        if (nextcloud.isInMaintenance()) {
            Invitations.send(target, DriveAccounts.read(target, route).accounts().stream()
                    .filter(account -> !account.isGroup() && account.needsLink()
                            && account.sourceId().map(users.people::get).filter(User::needsLink).isPresent())
                    .toList(), report);
        }
    }

    private UUID store(User user, List<UUID> groups) throws InterruptedException {
        boolean isAdministrator =
                !user.isGroup() && users.members.getOrDefault(ADMINISTRATORS, Set.of()).contains(user.id());
        return store(new SourceAccount(user.id(), user.isGroup(), user.displayName(), plan.email(user),
                isAdministrator, user.isDisabled(), user.passwordHash(), groups, plan.subject(user)), plan.name(user),
                plan.existing(user));
    }

    private UUID store(SourceAccount source, String name, Optional<KnownAccount> existing)
            throws InterruptedException {
        if (existing.flatMap(KnownAccount::digest).equals(Optional.of(source.digest()))) {
            return existing.get().id();
        }
        Document stored = target.send("PUT", route + "/account",
                PeopleDocuments.of(source).with("Name", name).with("IsExisting", existing.isPresent()));
        if (!stored.get("IsComplete", Boolean.class).orElseThrow()) {
            report.add(NOT_LINKED, source + ": " + name);
        }
        return UUID.fromString(stored.text("Account").orElseThrow());
    }

    private void sendDevices(String uid, List<Device> wanted, List<UUID> imported) throws InterruptedException {
        if (!wanted.stream().map(Device::id).collect(toSet()).equals(Set.copyOf(imported))) {
            target.send("PUT", route + "/devices", new Document().with("Id", uid)
                    .with("Secret", nextcloud.config().require("secret"))
                    .with("Devices", wanted.stream().map(PeopleDocuments::of).toList()));
        }
    }
}
