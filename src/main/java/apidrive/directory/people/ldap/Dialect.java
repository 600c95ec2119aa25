package apidrive.directory.people.ldap;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.text.Keyword;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.ChunkId;

/** How a kind of server stores people and groups. */
enum Dialect implements Keyword {
    /** The schemas of RFC 2798, 4519 and 2307, with the id of RFC 4530. */
    OPENLDAP("LDAP", "entryUUID", "uid", List.of("mail"), "cn", "(objectClass=inetOrgPerson)",
            "(|(objectClass=groupOfNames)(objectClass=groupOfUniqueNames)(objectClass=posixGroup))"),
    /** The filters leave out computers, and the built-in accounts and groups. */
    ACTIVE_DIRECTORY("Active Directory", "objectGUID", "sAMAccountName", List.of("mail", "userPrincipalName"),
            "sAMAccountName", "(&(objectCategory=person)(objectClass=user)(!(isCriticalSystemObject=TRUE)))",
            "(&(objectClass=group)(!(isCriticalSystemObject=TRUE)))");

    /** LDAP_MATCHING_RULE_IN_CHAIN follows nested groups ([MS-ADTS] §3.1.1.3.4.4.3). */
    private static final String NESTED_MEMBER = "member:1.2.840.113556.1.4.1941:";

    /** The name of the provider in messages. */
    final String title;
    final String idAttribute;
    final String nameAttribute;
    /** Attributes by which a typed name with an @ is also searched. */
    final List<String> addressAttributes;
    final String groupNameAttribute;
    final String peopleFilter;
    final String groupFilter;

    Dialect(String title, String idAttribute, String nameAttribute, List<String> addressAttributes,
            String groupNameAttribute, String peopleFilter, String groupFilter) {
        this.title = title;
        this.idAttribute = idAttribute;
        this.nameAttribute = nameAttribute;
        this.addressAttributes = addressAttributes;
        this.groupNameAttribute = groupNameAttribute;
        this.peopleFilter = peopleFilter;
        this.groupFilter = groupFilter;
    }

    /** Throws MALFORMED. */
    static Dialect parse(String text) {
        return Keyword.find(values(), text)
                .orElseThrow(() -> MALFORMED.because("Dialect must be openldap or active-directory"));
    }

    /** Returns the id that an entry keeps when it is renamed or moved, and that no later entry gets. */
    Optional<String> subject(LdapEntry entry) {
        if (this == OPENLDAP) {
            return entry.text(idAttribute).map(id -> LowerCase.of(id));
        }
        return entry.values(idAttribute, byte[].class).stream().filter(guid -> guid.length == ChunkId.BYTES)
                .map(guid -> ChunkId.ofDotNet(guid).uuid().toString()).findFirst();
    }

    /** Returns a filter for the entry with this {@link #subject}. */
    String hasSubject(String subject) {
        return this == OPENLDAP ? Filters.equal(idAttribute, subject)
                : Filters.equal(idAttribute, new ChunkId(UUID.fromString(subject)).toDotNet());
    }

    /** Returns a filter for the groups of a person; with Active Directory also for the groups that contain these. */
    String hasMember(LdapEntry person) {
        if (this == ACTIVE_DIRECTORY) {
            return Filters.equal(NESTED_MEMBER, person.dn());
        }
        List<String> ways = new ArrayList<>(containing(person));
        person.texts("uid").forEach(uid -> ways.add(Filters.equal("memberUid", uid)));
        // The primary group (RFC 2307) does not list its members. One with the name of the person is a private one.
        person.text("gidNumber").ifPresent(number -> ways.add("(&(objectClass=posixGroup)%s(!%s))".formatted(
                Filters.equal("gidNumber", number), Filters.equal("cn", person.text("uid").orElse(person.dn())))));
        return Filters.anyOf(ways);
    }

    /** Returns a filter for the groups that contain one of these groups; empty if there is nothing to search. */
    Optional<String> hasSubgroup(List<LdapEntry> groups) {
        return this == ACTIVE_DIRECTORY || groups.isEmpty() ? Optional.empty()
                : Optional.of(Filters.anyOf(groups.stream().map(Dialect::containing).flatMap(List::stream).toList()));
    }

    /** The attributes of a group that {@link #hasSubgroup} reads. */
    List<String> nestingAttributes() {
        return this == OPENLDAP ? List.of("memberOf") : List.of();
    }

    private static List<String> containing(LdapEntry entry) {
        List<String> ways = new ArrayList<>(
                List.of(Filters.equal("member", entry.dn()), Filters.equal("uniqueMember", entry.dn())));
        entry.texts("memberOf").forEach(group -> ways.add(Filters.equal("entryDN", group)));  // RFC 5020
        return ways;
    }
}
