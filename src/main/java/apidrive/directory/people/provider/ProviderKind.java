package apidrive.directory.people.provider;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.util.List;

import apidrive.common.text.Keyword;

/** The protocol of an identity provider. A drive has at most one provider of each kind. */
public enum ProviderKind implements Keyword {
    OIDC("ClientId"),
    LDAP("Url", "CaCertificate");

    /** The members of the settings that decide, with the issuer, which server vouches for a person. */
    final List<String> serverMembers;

    ProviderKind(String... serverMembers) {
        this.serverMembers = List.of(serverMembers);
    }

    /** Reads {@link #text}. Throws NOT_FOUND. */
    public static ProviderKind parse(String text) {
        return Keyword.find(values(), text).orElseThrow(() -> NOT_FOUND.because("a provider is oidc or ldap"));
    }
}
