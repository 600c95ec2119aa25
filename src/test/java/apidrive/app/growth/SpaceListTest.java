package apidrive.app.growth;

import static apidrive.testing.TestAccounts.administrator;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import apidrive.app.TestNode;
import apidrive.common.sql.PageLimit;
import apidrive.common.wire.Document;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;

class SpaceListTest {
    @Test
    void the_admin_page_gets_all_spaces_with_the_figures_of_a_count() {
        try (TestNode node = TestNode.start()) {
            TestClient admin = administrator(node).documented();
            DriveFill fill = new DriveFill(node.database().superuser());
            fill.addAccounts("person-", 0, PageLimit.STREAMED.items());
            fill.addFiles("person-9%", "work", 0, 60, 20);

            List<Document> spaces = admin.get("/api/admin/spaces").is(200).documents();

            assertThat(spaces).map(space -> "%s %d %d %d".formatted(space.text("Name").orElseThrow(),
                    space.number("Files").orElseThrow(), space.number("Bytes").orElseThrow(),
                    space.number("InTrash").orElseThrow())).isEqualTo(node.database().texts("""
                            SELECT concat_ws(' ', name, files, bytes, in_trash) FROM apidrive_view.spaces
                             ORDER BY name"""));
            assertThat(admin.ok("GET", "/api/admin/files").get("Spaces"))
                    .contains(node.database().texts("SELECT name FROM directory.space ORDER BY name"));
        }
    }
}
