package apidrive.directory.people.ldap;

import static apidrive.testing.TestAccounts.appPassword;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

import apidrive.directory.people.provider.Person;
import apidrive.directory.people.provider.Provider;
import apidrive.directory.people.provider.ProviderAccounts;
import apidrive.directory.people.provider.ProviderKind;
import apidrive.directory.people.provider.Providers;
import apidrive.testing.Slapd;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;

/** How accounts follow the LDAP server between sign-ins. */
class LdapJobIT extends Company {
    private static final String EMPLOYED = "(&(objectClass=inetOrgPerson)(!(title=left)))";

    @Test
    void disables_a_person_who_has_left_and_enables_one_who_is_back() {
        String ada = slapd.person(base, "ada");
        slapd.group(base, "design", ada, slapd.person(base, "bob"));
        save("PeopleFilter", EMPLOYED);
        browser("bob");
        TestClient browser = browser("ada");
        TestClient app = browser.signedOut().basic(appPassword(browser));

        slapd.modify(ada, "add", "title", "left");
        assertThat(runJob().number("People")).hasValue(1);

        assertThat(account("bob").isDisabled()).isFalse();
        browser.get("/api/drive/account").is(401);
        app.get("/api/drive/files/design/").is(401);

        slapd.modify(ada, "delete", "title", "left");
        runJob();

        app.get("/api/drive/files/design/").is(200);
    }

    @Test
    void never_enables_an_account_that_an_administrator_has_disabled() {
        slapd.person(base, "carl");
        String dora = slapd.person(base, "dora");
        save("PeopleFilter", EMPLOYED);
        browser("carl");
        browser("dora");
        slapd.modify(dora, "add", "title", "left");
        admin.ok("PUT", "accounts/carl", "IsDisabled", true);
        runJob();
        admin.ok("PUT", "accounts/dora", "IsDisabled", true);
        slapd.modify(dora, "delete", "title", "left");

        runJob();

        assertThat(List.of("carl", "dora")).allMatch(name -> account(name).isDisabled());
    }

    @Test
    void follows_groups_administrators_and_the_required_group() {
        String emma = slapd.person(base, "emma");
        String finn = slapd.person(base, "finn");
        String staff = slapd.group(base, "staff", emma, finn);
        String admins = slapd.group(base, "admins", emma);
        String sales = slapd.group(base, "sales", emma);
        save("AdministratorGroup", "admins", "RequiredGroup", "staff");
        browser("emma");
        browser("finn");
        slapd.modify(admins, "delete", "member", emma);
        slapd.modify(sales, "delete", "member", emma);
        slapd.modify(staff, "delete", "member", finn);
        slapd.group(base, "legal", emma);

        runJob();

        assertThat(account("emma").isAdministrator()).isFalse();
        assertThat(account("sales").members()).isEmpty();
        assertThat(account("legal").members()).containsExactly("emma");
        assertThat(account("finn").isDisabled()).isTrue();

        slapd.rename(staff, "cn=renamed");
        assertThat(runJob().text("Problem")).get().asString().contains("no group 'staff'");
        assertThat(account("emma").isDisabled()).isFalse();
    }

    @Test
    void a_server_that_is_down_or_lists_nobody_disables_nobody() {
        String gus = slapd.person(base, "gus");
        save();
        browser("gus");
        slapd.delete(gus);

        assertThat(runJob().text("Problem")).get().asString().contains("lists no people");
        slapd.close();
        try {
            assertThat(runJob().text("Problem")).get().asString().contains("accepts no connection");
        } finally {
            slapd.start();
        }
        assertThat(account("gus").isDisabled()).isFalse();

        slapd.person(base, "successor");
        assertThat(runJob().text("Problem")).isEmpty();
        assertThat(account("gus").isDisabled()).isTrue();
    }

    @Test
    void a_list_that_a_size_limit_has_cut_disables_nobody() {
        List<String> people = IntStream.range(0, 4).mapToObj(number -> slapd.person(base, "cut" + number)).toList();
        save("BindDn", Slapd.LIMITED_READER);
        browser("cut3");
        slapd.delete(people.get(3));

        assertThat(runJob().text("Problem")).get().asString().contains("size limit");
        assertThat(account("cut3").isDisabled()).isFalse();
    }

    @Test
    void a_server_that_shows_no_group_removes_no_member() {
        String group = slapd.group(base, "research", slapd.person(base, "hana"));
        save();
        browser("hana");
        slapd.delete(group);

        assertThat(runJob().number("Groups")).hasValue(0);
        browser("hana");

        assertThat(account("research").members()).containsExactly("hana");
    }

    @Test
    void disables_nobody_if_most_people_seem_to_have_left() {
        slapd.person(base, "stays");
        save();
        browser("stays");
        Provider provider = new Providers(database, masterKey).find(ProviderKind.LDAP).orElseThrow();
        List.of("gone0", "gone1", "gone2", "gone3").forEach(name -> new ProviderAccounts(database).admit(provider,
                new Person(provider.issuer(), name, name, Optional.empty(), Optional.empty(), Set.of()), null));

        assertThat(runJob().text("Problem")).get().asString().contains("gone0, gone1, gone2, gone3");
        assertThat(account("gone3").isDisabled()).isFalse();

        admin.ok("PUT", "accounts/gone0", "IsDisabled", true);
        assertThat(runJob().text("Problem")).isEmpty();
        assertThat(account("gone3").isDisabled()).isTrue();
    }
}
