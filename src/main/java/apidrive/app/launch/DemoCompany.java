package apidrive.app.launch;

import static apidrive.app.launch.DemoFiles.landscape;
import static apidrive.app.launch.DemoFiles.pdf;

import java.io.IOException;
import java.util.List;
import java.util.Map;

import apidrive.common.wire.Document;

/** The small company that lives in a demo's drive. The pictures of the documentation show it: ops/screenshots. */
final class DemoCompany {
    private static final Map<String, String> LINK = Map.of("Kind", "link");
    private static final List<String> READ = List.of("see", "read");
    private static final List<String> EDIT = List.of("see", "read", "add", "change", "delete");
    private static final String PLAN = """
            # Spring launch

            We present the new garden chairs on **14 March**, in the shop and online.

            ## Who does what

            | Task | Who | Ready by |
            | --- | --- | --- |
            | Photos for the catalogue | Priya | 10 February |
            | Letter to our customers | Jonas | 24 February |
            | Prices and budget | Mara | 1 March |
            """;
    private static final String BUDGET = """
            Item,Planned,Spent
            Catalogue,4200,3950
            Spring launch,6500,1200
            Trade fair,8000,0
            """;

    private final DemoClient admin;
    private final String password;

    DemoCompany(DemoClient admin, String password) {
        this.admin = admin;
        this.password = password;
    }

    /** Creates four people, who all have the password, with their group and files. */
    void moveIn() throws IOException, InterruptedException {
        DemoClient mara = hire("mara", "Mara Lindqvist", true);
        DemoClient jonas = hire("jonas", "Jonas Weber", false);
        DemoClient priya = hire("priya", "Priya Nair", false);
        DemoClient tom = hire("tom", "Tom Becker", false);
        admin.post("admin/accounts", Map.of("Name", "marketing", "DisplayName", "Marketing", "IsGroup", true));
        for (String member : List.of("mara?role=manager", "jonas?role=editor", "priya?role=editor",
                "tom?role=viewer")) {
            admin.call("PUT", "admin/accounts/marketing/members/" + member);
        }
        addMarasFiles(mara, jonas);
        tom.put("tom/Customers.csv", 30, "Customer,Town\nCafé Linde,Bremen\nHotel Seeblick,Kiel\n");
        tom.put("tom/Offers/Hotel Seeblick.pdf", 75, pdf("Offer", "40 garden chairs at 89 euros each"));
        share(tom, "tom", "Offers/", Map.of("Kind", "account", "With", "mara"), READ);
        share(tom, "tom", "Offers/Hotel Seeblick.pdf", LINK, READ);
        jonas.put("jonas/Ideas.md", 50, "# Ideas\n\n- A picnic for our customers\n- A film about the workshop\n");
        mara.put("marketing/Campaigns/Launch budget.csv", 120, BUDGET);
        priya.put("marketing/Campaigns/Launch poster.png", 98, landscape(0xF6B38E, 0x5B2A5E));
        jonas.put("marketing/Campaigns/Letter to customers.txt", 51, "Dear customers,\n\nSpring is coming.\n");
        priya.put("marketing/Catalogue.pdf", 27, pdf("Catalogue", "Chairs and tables for the spring launch"));
        jonas.put("marketing/Press release.md", 4, "# New chairs\n\nOur spring launch is on 14 March.\n");
    }

    private static void addMarasFiles(DemoClient mara, DemoClient jonas) throws IOException, InterruptedException {
        mara.put("mara/Contracts/Lease of the shop.pdf", 2_000, pdf("Lease", "The shop at 12 Harbour Street"));
        mara.put("mara/Projects/Trade fair.md", 170, "# Trade fair\n\nBook the stand before the launch.\n");
        mara.put("mara/Projects/Backdrop.png", 168, landscape(0xE3EFC8, 0x2F5D2A));
        mara.put("mara/Photos/Morning.png", 700, landscape(0xBFE3F2, 0x1F5C4D));
        mara.put("mara/Photos/Dunes.png", 698, landscape(0xFBE3B0, 0xA8552B));
        mara.put("mara/Photos/Evening.png", 690, landscape(0xF6B38E, 0x3B2A5E));
        mara.put("mara/Catalogue cover.png", 146, landscape(0xCFE8E0, 0x17506B));
        mara.put("mara/Price list.pdf", 260, pdf("Price list", "Garden chair: 89 euros", "Table: 240 euros"));
        mara.put("mara/Budget.csv", 49, BUDGET);
        mara.put("mara/Spring launch.md", 125, PLAN.substring(0, PLAN.indexOf("##")));
        mara.put("mara/Spring launch.md", 28, PLAN);
        mara.put("mara/Spring launch.md", 2, PLAN + "\n## Still open\n\n- Music in the shop\n- A plan for rain\n");
        share(mara, "mara", "Price list.pdf", LINK, READ);
        share(mara, "mara", "Projects/", Map.of("Kind", "account", "With", "jonas"), EDIT);
        mara.put("mara/Old price list.pdf", 900, pdf("Price list", "Garden chair: 79 euros"));
        mara.call("POST", "drive/files/mara/Old price list.pdf?trash");
        jonas.put("mara/Projects/Launch invitation.pdf", 22, pdf("Invitation", "Come and try our chairs on 14 March"));
        jonas.put("mara/Projects/First draft.txt", 70, "Come and try our chairs in February.\n");
        jonas.call("POST", "drive/files/mara/Projects/First draft.txt?trash");
    }

    /** Invites a person, and chooses the password for them. Returns their client. */
    private DemoClient hire(String name, String fullName, boolean isAdministrator)
            throws IOException, InterruptedException {
        String link = admin.post("admin/accounts", Map.of("Name", name, "DisplayName", fullName,
                "IsAdministrator", isAdministrator)).text("Url").orElseThrow();
        DemoClient visitor = admin.withToken(null);
        visitor.post("drive/password-link", Map.of("Token", link.split("#")[1], "Password", password));
        return visitor.withToken(visitor.post("drive/jwt", Map.of("Name", name, "Password", password))
                .text("AccessToken").orElseThrow());
    }

    private static void share(DemoClient owner, String space, String path, Map<String, String> recipient,
            List<String> rights) throws IOException, InterruptedException {
        owner.post("drive/shares", Document.of(recipient).with("Space", space).with("Path", path)
                .with("Rights", rights).members());
    }
}
