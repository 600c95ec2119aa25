package apidrive.backup.intake;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.wire.Document;
import apidrive.directory.people.imported.ImportedDevices.Device;
import apidrive.directory.people.imported.KnownAccount;
import apidrive.directory.people.imported.SourceAccount;
import apidrive.directory.people.provider.ImportedLinks.Subject;
import apidrive.directory.people.provider.ProviderKind;
import apidrive.http.Fields;

/** The bodies of {@link PeopleImportResource}, for the node and for the command. Readers throw MALFORMED. */
public final class PeopleDocuments {
    private static final long LATEST = 253_402_300_799L;  // seconds from 1970 to the end of the year 9999

    private PeopleDocuments() {
    }

    public static Document of(SourceAccount account) {
        Optional<Subject> subject = account.subject();
        return new Document().with("Id", account.id()).with("IsGroup", account.isGroup())
                .with("DisplayName", account.displayName()).with("Email", account.email().orElse(null))
                .with("IsAdministrator", account.isAdministrator()).with("IsDisabled", account.isDisabled())
                .with("PasswordHash", account.passwordHash().orElse(null)).with("Groups", texts(account.groups()))
                .with("Provider", subject.map(known -> known.kind().text()).orElse(null))
                .with("Subject", subject.map(Subject::id).orElse(null))
                .with("HashPrefix", subject.flatMap(Subject::hashPrefix).orElse(null));
    }

    static SourceAccount sourceAccount(Fields fields) {
        return new SourceAccount(fields.required("Id"), isSet(fields, "IsGroup"), fields.required("DisplayName"),
                fields.text("Email"), isSet(fields, "IsAdministrator"), isSet(fields, "IsDisabled"),
                fields.text("PasswordHash"), fields.ids("Groups"), fields.text("Provider").map(kind ->
                        new Subject(ProviderKind.parse(kind), fields.required("Subject"), fields.text("HashPrefix"))));
    }

    public static Document of(Device device) {
        return new Document().with("Name", device.name()).with("Hash", device.hash())
                .with("UsedAt", device.usedAt().map(Instant::getEpochSecond).orElse(null))
                .with("EndsAt", device.endsAt().map(Instant::getEpochSecond).orElse(null));
    }

    static Device device(Document document) {
        Fields fields = new Fields(document);
        return new Device(fields.required("Name"), fields.required("Hash"),
                fields.number("UsedAt", 0, LATEST).map(Instant::ofEpochSecond),
                fields.number("EndsAt", 0, LATEST).map(Instant::ofEpochSecond));
    }

    static Document of(KnownAccount account) {
        return new Document().with("Account", account.id().toString()).with("Name", account.name())
                .with("DisplayName", account.displayName())
                .with("IsGroup", account.isGroup()).with("Email", account.email().orElse(null))
                .with("Id", account.sourceId().orElse(null)).with("Digest", account.digest().orElse(null))
                .with("Quota", account.quota().orElse(null)).with("Devices", texts(account.devices()))
                .with("Subjects", account.subjects()).with("NeedsLink", account.needsLink());
    }

    public static KnownAccount knownAccount(Document document) {
        Fields fields = new Fields(document);
        return new KnownAccount(Fields.id(fields.required("Account")), fields.required("Name"),
                fields.required("DisplayName"), isSet(fields, "IsGroup"), fields.text("Email"), fields.text("Id"),
                fields.text("Digest"), fields.number("Quota", 0, Long.MAX_VALUE), fields.ids("Devices"),
                fields.texts("Subjects").orElse(List.of()), isSet(fields, "NeedsLink"));
    }

    private static boolean isSet(Fields fields, String name) {
        return fields.flag(name).orElse(false);
    }

    private static List<String> texts(List<UUID> ids) {
        return ids.stream().map(UUID::toString).toList();
    }
}
