package apidrive.directory.people.ldap;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

import apidrive.common.wire.Document;

/**
 * How a node finds people and groups on an LDAP server. The bind password is not a part of it. An empty value stands
 * for the default of the dialect.
 */
final class LdapSettings {
    /** The members of the document, in the API and in the database. */
    static final List<String> MEMBERS = List.of("Dialect", "Url", "CaCertificate", "BindDn", "Base", "PeopleFilter",
            "NameAttribute", "GroupBase", "GroupFilter");
    private static final int MAX_LENGTH = 2_000;  // characters of a DN or filter
    private static final int MAX_PEM = 20_000;  // characters: about ten certificates
    private static final Pattern ATTRIBUTE = Pattern.compile("[A-Za-z][A-Za-z0-9-]{0,63}");  // RFC 4512 §1.4

    final Dialect dialect;
    final LdapAddress address;
    final String bindDn;
    final LdapName base;
    final String peopleFilter;
    final String nameAttribute;
    final LdapName groupBase;
    final String groupFilter;
    private final Document document;

    /** Reads {@link #MEMBERS}, and ignores others. Throws MALFORMED. */
    LdapSettings(Document document) {
        this.document = document;
        dialect = Dialect.parse(required("Dialect"));
        address = LdapAddress.parse(required("Url"), text("CaCertificate"));
        bindDn = required("BindDn");  // Active Directory also takes name@domain
        base = dn(required("Base"));
        peopleFilter = text("PeopleFilter").map(LdapSettings::filter).orElse(dialect.peopleFilter);
        nameAttribute = text("NameAttribute").orElse(dialect.nameAttribute);
        groupBase = text("GroupBase").map(LdapSettings::dn).orElse(base);
        groupFilter = text("GroupFilter").map(LdapSettings::filter).orElse(dialect.groupFilter);
        if (!ATTRIBUTE.matcher(nameAttribute).matches()) {
            throw MALFORMED.because("the attribute for names is one word, such as uid");
        }
    }

    Document toDocument() {
        Document members = new Document();
        MEMBERS.forEach(name -> members.with(name, text(name).orElse(null)));
        return members;
    }

    /** Whether both send the bind password to the same server, with the same protection, for the same DN. */
    boolean bindsLike(LdapSettings other) {
        return address.equals(other.address) && bindDn.equals(other.bindDn);
    }

    private String required(String name) {
        return text(name).orElseThrow(() -> MALFORMED.because(name + " is missing"));
    }

    private Optional<String> text(String name) {
        int limit = name.equals("CaCertificate") ? MAX_PEM : MAX_LENGTH;
        Optional<String> text = document.text(name).filter(value -> value.length() <= limit && !value.contains("\0"));
        if (text.isEmpty() && document.get(name).isPresent()) {
            throw MALFORMED.because(name + " must be a text of at most " + limit + " characters");
        }
        return text.map(String::strip).filter(value -> !value.isEmpty());
    }

    private static LdapName dn(String text) {
        try {
            return new LdapName(text);
        } catch (InvalidNameException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw MALFORMED.because("'" + text + "' is not a DN like dc=example,dc=org", e);
        }
    }

    private static String filter(String text) {
        if (!Filters.isEnclosed(text)) {
            throw MALFORMED.because("'" + text + "' is not a filter in parentheses, like (objectClass=person)");
        }
        return text;
    }
}
