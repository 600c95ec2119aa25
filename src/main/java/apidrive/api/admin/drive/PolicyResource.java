package apidrive.api.admin.drive;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.InputStream;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.common.brand.Brand;
import apidrive.common.brand.Colour;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Account;
import apidrive.directory.features.policy.DirectoryPolicy;
import apidrive.directory.features.policy.DrivePolicy;
import apidrive.http.Bodies;
import apidrive.http.Fields;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** The choices that are equal on all nodes: the {@link DrivePolicy} and the {@link Brand}. */
@Path("/api/admin")
@Produces(Format.JSON_TYPE)
public record PolicyResource(DirectoryPolicy policy, boolean isOpenNetwork) {
    private static final int MAX_BODY_BYTES = 3 * Brand.MAX_PICTURE_BYTES;  // two pictures in base64, and the texts
    private static final String PNG_SIGNATURE = "89504e470d0a1a0a";
    private static final Pattern URL = Pattern.compile("https?://[^/\\p{Z}\\p{C}][^\\p{Z}\\p{C}]{0,500}");

    /** Returns the policy that applies on this node, and the settings that override members of it. */
    @GET
    @Path("policy")
    public Document describe() {
        return policy.refresh().toDocument().with("IsOpenNetwork", isOpenNetwork)
                .with("Settings", policy.fixedSettings().stream().map(fixed -> new Document()
                        .with("Member", fixed.member()).with("Setting", fixed.setting().environmentKey())
                        .with("Server", policy.serverOf(fixed))).toList());
    }

    /** Changes the members that the body has. */
    @PUT
    @Path("policy")
    @Consumes(Format.JSON_TYPE)
    public Document change(Document body, @Context HttpServletRequest request) {
        policy.change(changes(body), AccessFilter.actor(request), _ -> null);
        return describe();
    }

    @GET
    @Path("brand")
    public Document brand() {
        return policy.refreshBrand().toDocument();
    }

    /** Replaces the brand. A missing member gets its default. */
    @PUT
    @Path("brand")
    @Consumes(Format.JSON_TYPE)
    public Document replaceBrand(InputStream body, @Context HttpServletRequest request) {
        Fields fields = new Fields(Format.readSmallJson(Bodies.read(body, -1, MAX_BODY_BYTES)))
                .only("Name", "Colour", "LegalNotice", "PrivacyPolicy", "Logo", "Icon");
        Brand brand = new Brand(fields.text("Name").map(Account::label), fields.text("Colour").map(Colour::parse),
                url(fields, "LegalNotice"), url(fields, "PrivacyPolicy"), png(fields, "Logo"), png(fields, "Icon"));
        return policy.replaceBrand(brand, AccessFilter.actor(request)).toDocument();
    }

    /** Returns the shades of a colour that the pages would use, for a preview. */
    @GET
    @Path("brand/shades/{rrggbb}")
    public Document shades(@PathParam("rrggbb") String digits) {
        Colour colour = Colour.parse("#" + digits);
        return new Document().with("Light", colour.onLight().toString()).with("Dark", colour.onDark().toString());
    }

    /** Returns the document. Throws MALFORMED if it has a member that administrators do not choose. */
    static Document changes(Document body) {
        return new Fields(body).only(DrivePolicy.PUBLIC_ACCESS, DrivePolicy.OLDER_PROTOCOLS, DrivePolicy.REGISTRATION,
                DrivePolicy.DEFAULT_QUOTA, DrivePolicy.PEOPLE_ADD_STORES, DrivePolicy.PUBLIC_BUCKETS,
                DrivePolicy.MAX_RETENTION_DAYS, DrivePolicy.LINKS_NEED_PASSWORD, DrivePolicy.MAX_LINK_DAYS,
                DrivePolicy.SEARCH_IN_CONTENTS, DrivePolicy.MAX_FILES, DrivePolicy.READ_LOG_DAYS,
                DrivePolicy.LINK_GROUPS).document();
    }

    private static Optional<String> url(Fields fields, String name) {
        if (!fields.text(name).stream().allMatch(URL.asMatchPredicate())) {
            throw MALFORMED.because(name + " must look like https://example.org/legal");
        }
        return fields.text(name);
    }

    private static Optional<byte[]> png(Fields fields, String name) {
        Optional<byte[]> png = fields.text(name).map(_ -> fields.bytes(name, 8, Brand.MAX_PICTURE_BYTES));
        if (!png.stream().allMatch(bytes -> HexFormat.of().formatHex(bytes, 0, 8).equals(PNG_SIGNATURE))) {
            throw MALFORMED.because(name + " must be a PNG; the admin page converts other formats");
        }
        return png;
    }
}
