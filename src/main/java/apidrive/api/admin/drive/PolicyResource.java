package apidrive.api.admin.drive;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.features.policy.DirectoryPolicy;
import apidrive.directory.features.policy.DrivePolicy;
import apidrive.http.Fields;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** Who may use the drive: the {@link DrivePolicy}, which is equal on all nodes. */
@Path("/api/admin/policy")
@Produces(Format.JSON_TYPE)
public final class PolicyResource {
    private final DirectoryPolicy policy;
    private final boolean isOpenNetwork;

    public PolicyResource(DirectoryPolicy policy, boolean isOpenNetwork) {
        this.policy = policy;
        this.isOpenNetwork = isOpenNetwork;
    }

    /** Returns the policy that applies on this node, and the settings that override members of it. */
    @GET
    public Document policy() {
        return policy.refresh().toDocument().with("IsOpenNetwork", isOpenNetwork)
                .with("Settings", policy.fixedSettings().stream().map(fixed -> new Document()
                        .with("Member", fixed.member()).with("Setting", fixed.setting().environmentKey())
                        .with("Server", policy.serverOf(fixed))).toList());
    }

    /** Changes the members that the body has. */
    @PUT
    @Consumes(Format.JSON_TYPE)
    public Document change(Document body, @Context HttpServletRequest request) {
        policy.change(changes(body), AccessFilter.actor(request), _ -> null);
        return policy();
    }

    /** Returns the document. Throws MALFORMED if it has a member that administrators do not choose. */
    static Document changes(Document body) {
        return new Fields(body).only(DrivePolicy.PUBLIC_ACCESS, DrivePolicy.OLDER_PROTOCOLS, DrivePolicy.REGISTRATION,
                DrivePolicy.DEFAULT_QUOTA, DrivePolicy.PEOPLE_ADD_STORES, DrivePolicy.PUBLIC_BUCKETS,
                DrivePolicy.MAX_RETENTION_DAYS, DrivePolicy.LINKS_NEED_PASSWORD, DrivePolicy.MAX_LINK_DAYS,
                DrivePolicy.SEARCH_IN_CONTENTS, DrivePolicy.MAX_FILES, DrivePolicy.READ_LOG_DAYS,
                DrivePolicy.LINK_GROUPS).document();
    }
}
