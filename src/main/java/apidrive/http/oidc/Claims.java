package apidrive.http.oidc;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.directory.people.provider.Group;
import apidrive.directory.people.provider.Person;

/** What a provider has said of a person (OpenID Connect Core 1.0 §5.1). */
public record Claims(Map<String, Object> values, String groupsClaim) {
    /**
     * Returns the person, without an address that is not verified. A missing claim means no groups. Throws FORBIDDEN
     * if the provider has left the groups out, because a former administrator would otherwise stay one.
     */
    public Person person() {
        if (groups().isEmpty() && hasOverage()) {
            throw FORBIDDEN.because("you are in more groups than the provider can list; an administrator must let it "
                    + "send only the groups that are assigned to this application");
        }
        String subject = text("sub").orElseThrow();
        return new Person(text("iss").orElseThrow(), subject,
                text("preferred_username").or(() -> text("email")).or(() -> text("name")).orElse(subject),
                text("name"), text("email").filter(_ -> !isEmailUnverified()), groups().orElse(Set.of()));
    }

    /** Whether user info could add nothing. */
    boolean areComplete() {
        return groups().isPresent() && values.keySet().containsAll(List.of("preferred_username", "name", "email"));
    }

    boolean isEmailUnverified() {
        return String.valueOf(values.get("email_verified")).equals("false");
    }

    /** Returns the groups; empty if the claim is missing. */
    Optional<Set<Group>> groups() {
        Object value = values;
        for (String step : values.containsKey(groupsClaim) ? new String[] {groupsClaim} : groupsClaim.split("\\.")) {
            value = value instanceof Map<?, ?> object ? object.get(step) : null;
        }
        return Optional.ofNullable(value).map(found -> items(found).filter(String.class::isInstance)
                .map(name -> Group.named((String) name)).collect(Collectors.toSet()));
    }

    /** A claim is one name, a list of names, or an object with the names as its keys, as Zitadel sends its roles. */
    private static Stream<?> items(Object claim) {
        if (claim instanceof Map<?, ?> object) {
            return object.entrySet().stream().filter(role -> role.getValue() != null && !role.getValue().equals(false))
                    .map(Map.Entry::getKey);
        }
        return claim instanceof Collection<?> all ? all.stream() : Stream.of(claim);
    }

    /** Beyond 200 groups, Entra ID sends a pointer to them (OpenID Connect Core 1.0 §5.6.2), or only a flag. */
    private boolean hasOverage() {
        return values.get("_claim_names") instanceof Map<?, ?> names && names.containsKey(groupsClaim)
                || groupsClaim.equals("groups") && String.valueOf(values.get("hasgroups")).equals("true");
    }

    private Optional<String> text(String claim) {
        return Optional.ofNullable(values.get(claim)).filter(String.class::isInstance).map(String.class::cast);
    }
}
