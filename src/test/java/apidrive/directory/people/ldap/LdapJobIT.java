package apidrive.directory.people.ldap;

import static apidrive.testing.TestAccounts.appPassword;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;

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

        slapd.delete(staff);
        slapd.group(base, "staff", finn);
        assertThat(runJob().text("Problem")).get().asString().contains("no group 'staff'", "save the settings again");
        assertThat(account("emma").isDisabled()).isFalse();
        assertThat(account("finn").isDisabled()).isTrue();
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
    void a_large_removal_of_people_waits_for_a_confirmation_that_covers_no_others() {
        List<String> people = hire("temp", 13);
        people.subList(0, 11).forEach(slapd::delete);

        String first = runJob().text("Removal").orElseThrow();
        assertThat(LdapRun.check(database).toString()).contains("confirmation", "disable 11 of 13 people (temp0, ");
        admin.json("POST", "ldap/confirm", "Removal", first).is(204);
        slapd.delete(people.get(11));

        String second = runJob().text("Removal").orElseThrow();
        admin.json("POST", "ldap/confirm", "Removal", first).is(404);
        runJob();
        assertThat(account("temp0").isDisabled()).isFalse();

        admin.json("POST", "ldap/confirm", "Removal", second).is(204);
        assertThat(runJob().text("Problem")).isEmpty();
        assertThat(List.of("temp0", "temp11")).allMatch(name -> account(name).isDisabled());
        assertThat(account("temp12").isDisabled()).isFalse();
    }

    @Test
    void a_large_removal_of_memberships_waits_each_time_while_others_join() {
        List<String> people = hire("crew", 12);
        String[] eleven = people.subList(0, 11).toArray(String[]::new);
        String deck = slapd.group(base, "deck", eleven);
        runJob();
        slapd.modify(deck, "replace", "member", people.get(11));

        admin.json("POST", "ldap/confirm", "Removal", runJob().text("Removal").orElseThrow()).is(204);
        assertThat(account("deck").members()).hasSize(12);
        assertThat(runJob().text("Removal")).isEmpty();
        assertThat(account("deck").members()).containsExactly("crew11");

        List.of(eleven).forEach(member -> slapd.modify(deck, "add", "member", member));
        runJob();
        slapd.modify(deck, "replace", "member", people.get(11));
        assertThat(runJob().text("Problem")).get().asString().contains("end 11 of 12 memberships");
    }

    @Test
    void removes_ten_or_a_fifth_without_asking() {
        List<String> people = hire("hand", 11);
        List<String> groups = IntStream.range(0, 5)
                .mapToObj(number -> slapd.group(base, "shift" + number, people.toArray(String[]::new))).toList();
        runJob();

        slapd.delete(groups.get(0));
        runJob();
        assertThat(account("shift0").members()).isEmpty();

        people.subList(0, 10).forEach(slapd::delete);
        runJob();
        assertThat(account("hand9").isDisabled()).isTrue();
    }

    /** Sets up the server with people who have accounts, and returns their DNs. */
    private List<String> hire(String prefix, int count) {
        List<String> people =
                IntStream.range(0, count).mapToObj(number -> slapd.person(base, prefix + number)).toList();
        save();
        IntStream.range(0, count).forEach(number -> browser(prefix + number));
        return people;
    }
}
