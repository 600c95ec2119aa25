package apidrive.backup.plan;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.time.DateTimeException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;

import apidrive.backup.Retention;
import apidrive.backup.storage.BackupLocation;
import apidrive.common.health.Check;
import apidrive.common.job.JobRunner;
import apidrive.common.text.LowerCase;
import apidrive.common.text.UpperCase;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.dumps.catalog.BackupStatus;
import apidrive.directory.dumps.catalog.GoodBackup;
import apidrive.http.Fields;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** The plan for backups, and how they go. No answer has the bucket's secret key. */
@Path("/api/admin/backup-plan")
@Produces(Format.JSON_TYPE)
public final class BackupPlanResource {
    private static final int MAX_KEPT = 366;  // of each kind; every backup reads the index of each point

    private final BackupPlans plans;
    private final BackupStatus status;
    private final BackupWatch watch;
    private final JobRunner jobs;
    private final Audit audit;

    public BackupPlanResource(BackupPlans plans, BackupWatch watch, JobRunner jobs, Audit audit) {
        this.plans = plans;
        this.status = new BackupStatus(plans.database());
        this.watch = watch;
        this.jobs = jobs;
        this.audit = audit;
    }

    @GET
    public Document read() {
        BackupPlan plan = plans.read();
        BackupStatus.State state = status.read();
        Check check = watch.check(plan, state);
        return new Document().with("Maker", LowerCase.of(plan.maker().name()))
                .with("Target", plan.location().map(at -> new Document().with("Location", at.name())
                        .with("Url", at.url()).with("Region", at.region()).with("AccessKey", at.accessKey()))
                        .orElse(null))
                .with("Time", plan.time().toString()).with("Zone", plan.zone().getId())
                .with("Daily", plan.retention().daily()).with("Weekly", plan.retention().weekly())
                .with("Monthly", plan.retention().monthly())
                .with("Server", plans.url().toString()).with("Folders", plans.folders())
                .with("IsOk", check.isOk()).with("Reason", check.reason()).with("Advice", check.advice())
                .with("LastGood", state.lastGood().map(GoodBackup::document).orElse(null))
                .with("SampledAt", state.sampledAt().orElse(null))
                .with("IsWanted", plan.isScheduled() && state.isWanted())
                .with("Running", state.running().map(progress -> new Document().with("Bytes", progress.done())
                        .with("TotalBytes", progress.total())).orElse(null));
    }

    /** Tries the target, and replaces the plan. A new schedule or target gets its first backup at once. */
    @PUT
    @Consumes(Format.JSON_TYPE)
    public void save(Document body, @Context HttpServletRequest request) {
        Audit.Actor actor = AccessFilter.recentActor(request);
        BackupPlan old = plans.read();
        BackupPlan plan =
                parse(new Fields(body).only("Maker", "Target", "Time", "Zone", "Daily", "Weekly", "Monthly"), old);
        boolean isNewTarget = plan.location().isPresent() && !plan.location().equals(old.location());
        if (plans.isReachable(plan) && (isNewTarget || plan.isScheduled())) {
            plans.probe(plan);
        }
        if (plan.isScheduled() && (isNewTarget || !old.isScheduled())) {
            status.request();
        }
        plans.save(plan, actor);
        jobs.runNow(BackupJob.NAME);
    }

    /** Asks for a backup now. */
    @POST
    @Path("runs")
    public void run(@Context HttpServletRequest request) {
        if (!plans.read().isScheduled()) {
            throw NOT_FOUND.because("the drive has no schedule for backups");
        }
        status.request();
        audit.add(AccessFilter.actor(request), "backup", "network", Audit.DONE);
        jobs.runNow(BackupJob.NAME);
    }

    /** Missing values stay as they are, except for the target. */
    private BackupPlan parse(Fields fields, BackupPlan old) {
        Optional<BackupLocation> location = fields.object("Target").map(target -> location(new Fields(target), old));
        Optional<UUID> node = location.filter(at -> !at.isBucket()).flatMap(at ->
                at.url().equals(plans.url().toString()) ? Optional.of(plans.self().uuid()) : old.node());
        Retention kept = new Retention(count(fields, "Daily", 1, old.retention().daily()),
                count(fields, "Weekly", 0, old.retention().weekly()),
                count(fields, "Monthly", 0, old.retention().monthly()));
        try {
            BackupPlan.Maker maker = BackupPlan.Maker.valueOf(UpperCase.of(fields.required("Maker")));
            if (maker == BackupPlan.Maker.SCHEDULE && location.isEmpty()) {
                throw MALFORMED.because("a schedule needs a folder or a bucket");
            }
            return new BackupPlan(maker, location, node,
                    fields.text("Time").map(LocalTime::parse).orElse(old.time()).truncatedTo(ChronoUnit.MINUTES),
                    fields.text("Zone").map(ZoneId::of).orElse(old.zone()), kept);
        } catch (DateTimeException e) {
            throw MALFORMED.because("the time must be like 02:30, and its zone like Europe/Berlin", e);
        } catch (IllegalArgumentException e) {
            throw MALFORMED.because("Maker must be schedule, command or dba", e);
        }
    }

    /** A new folder is on this node. The saved secret key stays only with the same server and access key. */
    private BackupLocation location(Fields target, BackupPlan old) {
        String name = target.only("Location", "Url", "Region", "AccessKey", "SecretKey").required("Location");
        Optional<BackupLocation> saved = old.location().filter(at -> at.url().equals(target.text("Url").orElse("")));
        BackupLocation folder = new BackupLocation(name, plans.url().toString(), "", "", "");
        if (!folder.isBucket()) {
            return saved.filter(at -> at.name().equals(name)).orElse(folder);
        }
        String accessKey = target.required("AccessKey");
        return new BackupLocation(name, target.required("Url"), target.text("Region").orElse(""), accessKey,
                target.text("SecretKey").or(() -> saved.filter(at -> at.accessKey().equals(accessKey))
                        .map(BackupLocation::secretKey)).orElse(""));
    }

    private static int count(Fields fields, String name, int min, int present) {
        return fields.number(name, min, MAX_KEPT).map(Long::intValue).orElse(present);
    }
}
