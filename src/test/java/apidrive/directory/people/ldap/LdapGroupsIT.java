package apidrive.directory.people.ldap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import apidrive.common.wire.Document;
import apidrive.testing.Slapd;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;

/** The groups of an LDAP server are known by their ids. */
class LdapGroupsIT extends Company {
    private static final String GROUPS = "providers/ldap/groups";

    @Test
    void a_renamed_group_keeps_its_files_and_a_new_one_with_its_name_gets_none() {
        String sales = slapd.group(base, "Sales", slapd.person(base, "ada"));
        String eve = slapd.person(base, "eve");
        save();
        TestClient ada = browser("ada");
        ada.write("/api/drive/files/sales/customers.txt", "all of them");

        slapd.rename(sales, "cn=Revenue");
        slapd.group(base, "Sales", eve);

        browser("eve").get("/api/drive/files/sales/customers.txt").is(404);
        browser("ada").get("/api/drive/files/sales/customers.txt").is(200);
        assertThat(runJob().text("Problem")).isEmpty();
        assertThat(account("sales").displayName()).isEqualTo("Revenue");
        assertThat(account("sales").members()).containsExactly("ada");
        assertThat(account("sales2").members()).containsExactly("eve");
        assertThat(mappings()).containsExactly("Revenue sales 1", "Sales sales2 1");
    }

    @Test
    void the_required_group_and_that_of_the_administrators_outlast_a_rename() {
        String bea = slapd.person(base, "bea");
        String mallory = slapd.person(base, "mallory");
        String staff = slapd.group(base, "staff", bea, slapd.person(base, "cid"));
        String admins = slapd.group(base, "admins", bea);
        save("RequiredGroup", "staff", "AdministratorGroup", "admins");

        slapd.rename(staff, "cn=employees");
        slapd.rename(admins, "cn=operators");
        slapd.group(base, "staff", mallory);
        slapd.group(base, "admins", mallory);

        signIn("mallory", Slapd.PASSWORD).is(403);
        browser("cid");
        browser("bea");
        assertThat(runJob().text("Problem")).isEmpty();
        assertThat(account("bea").isAdministrator()).isTrue();
        assertThat(account("cid").isDisabled()).isFalse();
        assertThat(admin.get("ldap").one("Settings.RequiredGroup")).isEqualTo("employees");
        assertThat(admin.get("ldap").one("Settings.AdministratorGroup")).isEqualTo("operators");
    }

    @Test
    void a_drive_that_knew_only_names_adopts_the_ids_and_loses_no_member() {
        String dan = slapd.person(base, "dan");
        String eli = slapd.person(base, "eli");
        String lab = slapd.group(base, "lab", dan);
        String chiefs = slapd.group(base, "chiefs", dan);
        String closed = slapd.group(base, "closed", dan);
        save("AdministratorGroup", "chiefs");
        browser("dan");
        browser("eli");
        slapd.group(slapd.add("ou=twin," + base, "objectClass: organizationalUnit"), "lab", eli);
        slapd.delete(closed);
        database.update("UPDATE directory.provider_group SET id = name, predates_ids = true");
        database.update("UPDATE directory.provider_link SET group_ids = NULL");
        database.update("UPDATE directory.provider SET administrator_group_id = NULL");
        browser("eli");
        assertThat(mappings()).contains("lab lab 2");

        runJob();
        slapd.rename(lab, "cn=laboratory");
        slapd.rename(chiefs, "cn=heads");
        slapd.group(base, "closed", eli);
        runJob();

        assertThat(account("lab").members()).containsExactly("dan", "eli");
        assertThat(account("dan").isAdministrator()).isTrue();
        assertThat(account("closed").members()).isEmpty();
    }

    @Test
    void a_mapping_by_name_waits_for_its_group_and_then_follows_the_id() {
        String fay = slapd.person(base, "fay");
        slapd.group(base, "unrelated");
        save();
        browser("fay");
        admin.ok("PUT", GROUPS, "Name", "planned", "Group", "board");
        runJob();

        String planned = slapd.group(base, "planned", fay);
        runJob();
        slapd.rename(planned, "cn=founded");
        runJob();

        assertThat(account("board").members()).containsExactly("fay");
        assertThat(account("board").displayName()).isEqualTo("board");
        Document mapping = admin.json("GET", GROUPS).documents().get(0);
        admin.ok("PUT", GROUPS, "Id", mapping.text("Id").orElseThrow(), "Name", "founded", "Group", null);
        assertThat(account("board").members()).isEmpty();
    }

    @Test
    void groups_with_names_in_any_script_each_get_a_group() {
        String gil = slapd.person(base, "gil");
        List<String> names = List.of("财务部", "销售部", "IT部", "IT课", "Бухгалтерия", "Πωλήσεις");
        names.forEach(name -> slapd.group(base, name, gil));
        save();

        assertThat(browser("gil").get("/api/drive/account").all("Spaces.Name").stream()
                .map(name -> account(name).displayName())).containsAll(names);
    }

    private static List<String> mappings() {
        return admin.json("GET", GROUPS).documents().stream().map(row -> row.text("Name").orElseThrow() + " "
                + row.text("Group").orElse("none") + " " + row.number("People").orElseThrow()).toList();
    }
}
