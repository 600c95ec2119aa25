package apidrive.directory.people.ldap;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.SearchResult;

/** An entry that a search has found. */
record LdapEntry(SearchResult result) {
    String dn() {
        return result.getNameInNamespace();
    }

    /** Returns the values of an attribute, sorted, because a server may send them in any order. */
    List<String> texts(String attribute) {
        return values(attribute, String.class).stream().filter(text -> !text.isBlank()).sorted().toList();
    }

    Optional<String> text(String attribute) {
        return texts(attribute).stream().findFirst();
    }

    <T> List<T> values(String name, Class<T> type) {
        Attribute attribute = result.getAttributes().get(name);
        try {
            return attribute == null ? List.of()
                    : Collections.list(attribute.getAll()).stream().filter(type::isInstance).map(type::cast).toList();
        } catch (NamingException e) {
            throw new LdapFailure("The attribute " + name + " cannot be read.", e);
        }
    }
}
