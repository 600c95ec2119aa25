package apidrive.api.admin.drive;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.List;
import java.util.Map;

import apidrive.api.admin.AuditedActions;
import apidrive.common.fsck.Check;
import apidrive.common.fsck.Finding;
import apidrive.common.name.Printable;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.identity.Audit;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks files, objects, pieces, chunks and slots, one page per call, and repairs what it can.
 *
 * @param checks maps each value of {@code Part} to its check
 */
@Path("/api/admin/fsck")
@Produces(Format.JSON_TYPE)
public record FsckResource(Map<String, Check> checks, Audit audit) {
    private static final Logger LOG = LoggerFactory.getLogger(FsckResource.class);

    /**
     * Checks the page of {@code Part} that follows {@code After}, and repairs any findings if {@code Repair} is true.
     * {@code Next} in the answer is the {@code After} of the next page, null at the end.
     */
    @POST
    public Document check(Document body, @Context HttpServletRequest request) {
        String part = body.text("Part").orElse("");
        Check check = checks.get(part);
        if (check == null) {
            throw MALFORMED.because("Part must be one of " + checks.keySet().stream().sorted().toList());
        }
        boolean shouldRepair = body.get("Repair", Boolean.class).orElse(false);
        Check.Page page = check.check(body.text("After").orElse(""));
        List<Document> findings = page.findings().stream()
                .map(finding -> describe(finding)
                        .with("Repaired", shouldRepair && tryRepair(finding, AccessFilter.actor(request))))
                .toList();
        return new Document().with("Part", part).with("Checked", page.checked()).with("Unknown", page.unknown())
                .with("Findings", findings).with("Next", page.next().orElse(null))
                .with("Unreachable", page.unreachable().stream().map(NodeId::toString).sorted().toList());
    }

    private boolean tryRepair(Finding finding, Audit.Actor actor) {
        if (finding.repair().isEmpty()) {
            return false;
        }
        try {
            return new AuditedActions(audit).call(actor, "repair-" + finding.kind().text(), finding.subject(), () -> {
                finding.repair().get().run();
                return true;
            });
        } catch (ProblemException e) {
            LOG.info("not repaired kind={} subject={}: {}", finding.kind().text(),
                    Printable.of(finding.subject()), Printable.of(e.detail()));
            return false;
        }
    }

    private static Document describe(Finding finding) {
        return new Document().with("Kind", finding.kind().text()).with("Subject", finding.subject())
                .with("Detail", finding.detail());
    }
}
