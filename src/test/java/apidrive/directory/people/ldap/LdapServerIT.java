package apidrive.directory.people.ldap;

import static apidrive.testing.Slapd.PASSWORD;
import static apidrive.testing.Slapd.READER;
import static apidrive.testing.Slapd.READER_PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.directory.InitialDirContext;

import apidrive.directory.people.provider.Group;
import apidrive.testing.Slapd;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client against OpenLDAP. Each test has its own subtree. */
class LdapServerIT {
    private static Slapd slapd;

    @BeforeAll
    static void start(@TempDir Path folder) {
        slapd = new Slapd(folder);
    }

    @AfterAll
    static void stop() {
        if (slapd != null) {
            slapd.close();
        }
    }

    @Test
    void never_sends_an_empty_password_which_the_server_would_accept() throws NamingException {
        String base = slapd.unit("empty");
        String ada = slapd.person(base, "ada");
        slapd.modify(ada, "add", "userPassword", "\u00ad");
        new InitialDirContext(new Hashtable<>(Map.of(Context.INITIAL_CONTEXT_FACTORY,
                "com.sun.jndi.ldap.LdapCtxFactory", Context.PROVIDER_URL, slapd.url(), Context.SECURITY_PRINCIPAL, ada,
                Context.SECURITY_CREDENTIALS, ""))).close();

        try (LdapServer server = connect(base)) {
            LdapPerson person = server.findByName("ada").get(0);

            assertThat(server.refusal(person, PASSWORD)).isEmpty();
            assertThat(server.refusal(person, "wrong")).get().asString().contains("Invalid Credentials");
            assertThat(List.of("", " ", "\t\n", "\0", "\0x", "\u00ad", "\u200b\ufe0f", "\u00a0\u3000", "\ud800"))
                    .allSatisfy(blank -> assertThat(server.refusal(person, blank)).get().asString().contains("empty"));
        }
        assertThatThrownBy(() -> new LdapServer(settings(base), "")).hasMessageContaining("empty");
    }

    @Test
    void a_typed_name_is_never_a_part_of_the_filter() {
        String base = slapd.unit("injection");
        slapd.person(base, "ada", "mail: Ada@example.org");
        slapd.person(base, "a*)(uid=*");
        slapd.group(base, "ordinary", "uid=ada," + base);
        slapd.add("cn=posix," + base, "objectClass: posixGroup", "gidNumber: 1", "memberUid: ada");

        try (LdapServer server = connect(base)) {
            assertThat(List.of("*", "a*", "ada)(uid=*", "*)(|(uid=*", "ada))", "\\61da", "ada\0", "{0}", "(", "\\",
                    "*@example.org", "")).allSatisfy(name -> assertThat(server.findByName(name)).isEmpty());
            assertThat(server.findBySubject("*")).isEmpty();
            assertThat(server.findByName("ada@EXAMPLE.org")).extracting(LdapPerson::name).containsExactly("ada");
            assertThat(server.findByName("a*)(uid=*")).singleElement().satisfies(odd -> {
                assertThat(server.groupsOf(odd)).isEmpty();
                assertThat(server.refusal(odd, PASSWORD)).isEmpty();
            });
        }
    }

    @Test
    void other_spellings_that_the_server_matches_find_no_one() {
        String base = slapd.unit("spelling");
        slapd.person(base, "ada l");

        try (LdapServer server = connect(base)) {
            assertThat(server.findByName("ADA L")).hasSize(1);
            assertThat(server.findByName("ada   l")).isEmpty();
            assertThat(server.findByName("\uff41da l")).isEmpty();
        }
    }

    @Test
    void finds_groups_in_four_ways_also_for_a_dn_with_special_characters() {
        String base = slapd.unit("groups");
        String dn = slapd.add("cn=Lovelace\\, Ada (R/D) \\\\ ä," + base, "objectClass: inetOrgPerson", "sn: L",
                "objectClass: extensibleObject", "uid: ada", "userPassword: " + PASSWORD,
                "memberOf: " + slapd.group(base, "by-member-of"));
        slapd.group(base, "by-member", dn);
        slapd.group(base, "other");
        slapd.add("cn=by-unique," + base, "objectClass: groupOfUniqueNames", "uniqueMember: " + dn);
        slapd.add("cn=by-uid," + base, "objectClass: posixGroup", "gidNumber: 1", "memberUid: ada");

        try (LdapServer server = connect(base)) {
            LdapPerson ada = server.findByName("ada").get(0);

            assertThat(Group.names(server.groupsOf(ada)))
                    .containsExactly("by-member", "by-member-of", "by-uid", "by-unique");
            assertThat(server.refusal(ada, PASSWORD)).isEmpty();
        }
    }

    @Test
    void finds_the_groups_that_contain_a_group_also_in_a_cycle() {
        String base = slapd.unit("nested");
        String team = slapd.group(base, "team", slapd.person(base, "ada"), slapd.group(base, "interns"));
        String company = slapd.add("cn=company," + base, "objectClass: groupOfUniqueNames",
                "uniqueMember: " + slapd.group(base, "department", team));
        slapd.modify(team, "add", "member", company);

        try (LdapServer server = connect(base)) {
            assertThat(Group.names(server.groupsOf(server.findByName("ada").get(0))))
                    .containsExactly("company", "department", "team");
        }
    }

    @Test
    void finds_the_primary_group_unless_it_is_a_private_one() {
        String base = slapd.unit("primary");
        slapd.person(base, "ada", "gidNumber: 100");
        slapd.person(base, "bob", "gidNumber: 1001");
        slapd.add("cn=users," + base, "objectClass: posixGroup", "gidNumber: 100");
        slapd.add("cn=bob," + base, "objectClass: posixGroup", "gidNumber: 1001");

        try (LdapServer server = connect(base)) {
            assertThat(Group.names(server.groupsOf(server.findByName("ada").get(0)))).containsExactly("users");
            assertThat(server.groupsOf(server.findByName("bob").get(0))).isEmpty();
        }
    }

    @Test
    void lists_everything_from_a_server_with_small_pages_or_none() {
        String base = slapd.unit("small");
        slapd.change(IntStream.range(0, 30).mapToObj(number -> Slapd.personLdif(base, "p" + number))
                .collect(Collectors.joining()));

        for (String reader : List.of(Slapd.SMALL_PAGES_READER, Slapd.NO_PAGES_READER)) {
            List<LdapEntry> all = new ArrayList<>();
            try (LdapServer server = connect(base, "BindDn", reader)) {
                assertThat(server.listEntries(all::add)).as(reader).isTrue();
                assertThat(server.findByName("p1")).hasSize(1);
            }
            assertThat(all).extracting(LdapEntry::dn).doesNotHaveDuplicates().hasSize(30);
        }
    }

    @Test
    void the_subject_survives_a_new_name_and_does_not_pass_to_a_namesake() {
        String base = slapd.unit("subject");
        String dn = slapd.person(base, "ada");

        try (LdapServer server = connect(base)) {
            String subject = server.findByName("ada").get(0).subject();
            slapd.rename(dn, "uid=countess");
            slapd.person(base, "ada");

            assertThat(server.findBySubject(subject)).get().extracting(LdapPerson::name).isEqualTo("countess");
            assertThat(server.findByName("ada").get(0).subject()).isNotEqualTo(subject);
        }
    }

    @Test
    void reads_the_guid_and_the_state_of_an_account_of_active_directory() {
        String base = slapd.unit("windows");
        byte[] guid = {(byte) 0xff, 0, '(', '*', 5, 4, 7, 6, 8, 9, 10, 11, 12, 13, 14, 15};
        String dn = slapd.person(base, "x", "sAMAccountName: Ada", "userAccountControl: 512",
                "accountExpires: " + Long.MAX_VALUE, "objectGUID:: " + Base64.getEncoder().encodeToString(guid));
        String subject = "2a2800ff-0405-0607-0809-0a0b0c0d0e0f";
        Instant newYear = Instant.parse("2030-01-01T00:00:00Z");

        try (LdapServer server = connect(base, "Dialect", "active-directory", "PeopleFilter", "(sn=*)")) {
            assertThat(server.findByName("ada")).extracting(LdapPerson::subject).containsExactly(subject);
            assertThat(server.findBySubject(subject).orElseThrow().isEnabled(newYear)).isTrue();
            slapd.modify(dn, "replace", "accountExpires", "135379296000000000");
            assertThat(server.findBySubject(subject).orElseThrow().isEnabled(newYear)).isFalse();
            assertThat(server.findBySubject(subject).orElseThrow().isEnabled(newYear.minusSeconds(1))).isTrue();
            slapd.modify(dn, "replace", "userAccountControl", "514");
            assertThat(server.findBySubject(subject).orElseThrow().isEnabled(Instant.EPOCH)).isFalse();
        }
    }

    @Test
    void lists_page_by_page_and_reports_a_list_that_was_cut() {
        String base = slapd.unit("pages");
        slapd.change(IntStream.range(0, 450).mapToObj(number -> Slapd.personLdif(base, "p" + number))
                .collect(Collectors.joining()));
        List<LdapEntry> all = new ArrayList<>();
        List<LdapEntry> some = new ArrayList<>();

        try (LdapServer server = connect(base); LdapServer limited = connect(base, "BindDn", Slapd.LIMITED_READER)) {
            assertThat(server.listEntries(all::add)).isTrue();
            assertThat(limited.listEntries(some::add)).isFalse();
        }
        assertThat(all).extracting(LdapEntry::dn).doesNotHaveDuplicates().hasSize(450);
        assertThat(some).hasSize(2);
    }

    @Test
    void a_search_fails_when_its_time_or_its_bytes_are_used_up() throws LdapConnection.Refused {
        String base = slapd.unit("budget");
        slapd.change(IntStream.range(0, 201).mapToObj(number -> Slapd.personLdif(base, "p" + number))
                .collect(Collectors.joining()));
        slapd.person(base, "large", "displayName: " + "x".repeat(3 << 20));
        LdapSettings settings = settings(base);
        LdapConnection.Query all = new LdapConnection.Query(settings.base, "(uid=p*)", List.of("uid"), 1_000);

        try (LdapServer server = connect(base); LdapConnection connection =
                LdapConnection.open(settings.address, LdapServer.TIMEOUT, settings.bindDn, READER_PASSWORD)) {
            assertThatThrownBy(() -> connection.search(all, new LdapConnection.Budget(Duration.ZERO, 1 << 20),
                    _ -> { })).hasMessageContaining("did not end");
            assertThatThrownBy(() -> server.findByName("large")).hasMessageContaining("too much");
        }
    }

    @Test
    void a_server_that_stops_between_two_pages_is_a_failure_and_not_the_end() {
        String base = slapd.unit("stopping");
        slapd.change(IntStream.range(0, 201).mapToObj(number -> Slapd.personLdif(base, "p" + number))
                .collect(Collectors.joining()));

        try (LdapServer server = connect(base)) {
            assertThatThrownBy(() -> server.listEntries(_ -> slapd.close())).isInstanceOf(LdapFailure.class);
            slapd.start();
            assertThatThrownBy(() -> server.findByName("p1")).as("no new connection").isInstanceOf(LdapFailure.class);
        }
    }

    @Test
    void follows_no_referral_and_builds_no_java_object() throws IOException {
        String base = slapd.unit("hostile");
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String elsewhere = slapd.add("ou=elsewhere," + base, "objectClass: referral",
                    "objectClass: extensibleObject", "ref: ldap://127.0.0.1:" + other.getLocalPort() + "/dc=other");
            slapd.person(base, "ada", "javaClassName: Missing", "javaSerializedData:: rO0ABXNyAAdNaXNzaW5n");

            try (LdapServer server = connect(base); LdapServer below = connect("ou=x," + elsewhere)) {
                assertThat(server.findByName("ada")).singleElement()
                        .satisfies(ada -> assertThat(ada.entry().result().getObject()).isNull());
                assertThatThrownBy(() -> below.findByName("ada")).hasMessageContaining("has no entry");
            }
            other.setSoTimeout(1);
            assertThatThrownBy(other::accept).isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void ldaps_and_start_tls_check_the_certificate_and_the_host_name() {
        for (String url : List.of(slapd.tlsUrl(), slapd.url())) {
            try (LdapServer server = connect(Slapd.ROOT, "Url", url, "CaCertificate", slapd.certificate())) {
                assertThat(server.hasEntry(settings(READER).base)).isTrue();
            }
            assertThatThrownBy(() -> connect(Slapd.ROOT, "Url", url.replace("127.0.0.1", "127.0.0.2"),
                    "CaCertificate", slapd.certificate())).hasMessageContaining("is not for 127.0.0.2");
        }
        assertThatThrownBy(() -> connect(Slapd.ROOT, "Url", slapd.tlsUrl())).hasMessageContaining("not trusted");
        assertThatThrownBy(() -> connect(Slapd.ROOT, "Url", slapd.url().replace("ldap:", "ldaps:")))
                .hasMessageContaining("is for ldaps://, not ldap://");
    }

    private static LdapServer connect(String base, Object... changes) {
        return new LdapServer(settings(base, changes), READER_PASSWORD);
    }

    private static LdapSettings settings(String base, Object... changes) {
        return new LdapSettings(slapd.settings(base, changes));
    }
}
