package apidrive.backup.nextcloud.people;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.backup.nextcloud.source.Report;
import apidrive.common.text.LowerCase;
import apidrive.directory.people.provider.ImportedLinks.Subject;
import apidrive.directory.people.provider.ProviderKind;

/** Turns the ids of Nextcloud's apps user_ldap and user_oidc into those by which the drive knows people. */
final class SingleSignOn {
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern SHA_256 = Pattern.compile("[0-9a-f]{64}");
    private static final Report.Reason RULE = new Report.Reason(
            "These rules of single sign-on do not arrive. What they have given no longer follows the provider.",
            "Set the administrators' group and map the groups under Single sign-on on the admin page.");
    private static final String LDAP_ADMINISTRATORS = """
            SELECT configvalue FROM oc_appconfig
             WHERE appid = 'user_ldap' AND configkey LIKE '%ldap_admin_group' AND configvalue <> ''""";

    /** A provider of user_oidc. A uid is {@code prefix} and the subject; if {@code isHashed}, their SHA-256. */
    private record OidcProvider(String discoveryUrl, String prefix, boolean isHashed) {
    }

    private final Optional<OidcProvider> oidc;

    SingleSignOn(Nextcloud nextcloud, Report report) {
        nextcloud.each(LDAP_ADMINISTRATORS, row -> report.add(RULE, "administrators of LDAP: " + row.getString(1)));
        List<Optional<OidcProvider>> providers = !nextcloud.hasTable("oc_user_oidc_providers") ? List.of()
                : nextcloud.rows("SELECT id, identifier, discovery_endpoint FROM oc_user_oidc_providers",
                        row -> provider(nextcloud, row.getLong(1), row.getString(2), row.getString(3), report));
        oidc = providers.size() == 1 ? providers.getFirst() : Optional.empty();  // a uid does not name its provider
    }

    /** Whether a uid is a number that no person would type. */
    static boolean isOpaque(String uid) {
        return UUID.matcher(uid).matches() || SHA_256.matcher(uid).matches();
    }

    /** Empty unless the id can be an entryUUID or objectGUID. */
    static Optional<Subject> ofLdap(String directoryUuid) {
        return Optional.ofNullable(directoryUuid).filter(UUID.asMatchPredicate())
                .map(id -> new Subject(ProviderKind.LDAP, LowerCase.of(id), Optional.empty()));
    }

    /** Empty unless the uid comes from the claim {@code sub} of Nextcloud's only provider. */
    Optional<Subject> ofOidc(String uid) {
        if (SHA_256.matcher(uid).matches()) {  // user_oidc also hashes each uid that would be too long
            return oidc.map(provider -> new Subject(ProviderKind.OIDC, uid, Optional.of(provider.prefix())));
        }
        return oidc.filter(provider -> !provider.isHashed() && uid.startsWith(provider.prefix())).map(provider ->
                new Subject(ProviderKind.OIDC, uid.substring(provider.prefix().length()), Optional.empty()));
    }

    /** Whether the drive has the provider of a subject. Each issuer comes after its kind and a space. */
    boolean isSetUp(Subject subject, List<String> issuers) {
        return switch (subject.kind()) {
            case LDAP -> issuers.stream().anyMatch(issuer -> issuer.startsWith("ldap "));
            case OIDC -> issuers.stream().map(issuer -> issuer.replaceFirst("/$", "") + "/.well-known/")
                    .anyMatch(("oidc " + oidc.orElseThrow().discoveryUrl())::startsWith);
        };
    }

    private static Optional<OidcProvider> provider(Nextcloud nextcloud, long id, String name, String discoveryUrl,
            Report report) {
        if (setting(nextcloud, id, "groupProvisioning", "0").equals("1")) {
            report.add(RULE, "groups of " + name);
        }
        boolean isHashed = setting(nextcloud, id, "uniqueUid", "1").equals("1");
        String prefix = isHashed ? id + "_0_"
                : setting(nextcloud, id, "providerBasedId", "0").equals("1") ? name + "-" : "";
        return Optional.of(new OidcProvider(discoveryUrl, prefix, isHashed))
                .filter(_ -> setting(nextcloud, id, "mappingUid", "sub").equals("sub"));
    }

    private static String setting(Nextcloud nextcloud, long provider, String key, String fallback) {
        return nextcloud.appSetting("user_oidc", "provider-" + provider + "-" + key).filter(text -> !text.isEmpty())
                .orElse(fallback);
    }
}
