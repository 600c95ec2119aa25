package apidrive.api.admin;

import static apidrive.common.problem.Problem.JOB_ELSEWHERE;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

import apidrive.common.job.JobRunner;
import apidrive.common.job.Progress;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.directory.base.connection.JobLock;
import apidrive.directory.base.identity.Audit;
import apidrive.http.auth.AccessFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/**
 * Lists and triggers the background jobs of this WAR.
 *
 * @param urls returns the URL of a node
 */
@Path("/api/admin/jobs")
@Produces(Format.JSON_TYPE)
public record JobResource(JobRunner jobs, DirectoryConnection directory, JobLock lock, Function<NodeId, String> urls,
        Audit audit) {
    @GET
    public List<Document> list() {
        return jobs.statuses().stream().map(job -> new Document().with("Name", job.name())
                .with("Description", job.description()).with("Running", job.isRunning())
                .with("RunsHere", !lock.guards(job.name()) || lock.isHeld())
                .with("RunsOn", otherServer(job.name()).orElse(null))
                .with("StepsInARow", job.consecutiveSteps())
                .with("Steps", job.steps()).with("Failures", job.failures())
                .with("LastRun", job.lastRun().orElse(null))
                .with("LastMs", job.lastDuration().map(Duration::toMillis).orElse(null))
                .with("NextRun", job.nextRun().orElse(null)).with("LastError", job.lastError().orElse(null))
                .with("Progress", job.progress().map(JobResource::describe).orElse(null))).toList();
    }

    /** Schedules the job's next step to run now. Refuses a job of the directory that this node cannot run now. */
    @POST
    @Path("{name}/run")
    public void run(@PathParam("name") String name, @Context HttpServletRequest request) {
        if (lock.guards(name)) {
            directory.requireUp();
        }
        otherServer(name).ifPresent(url -> {
            throw JOB_ELSEWHERE.because("the job " + name + " runs on " + url + "; start it there");
        });
        if (!jobs.runNow(name)) {
            throw NOT_FOUND.because("there is no job " + name);
        }
        audit.add(AccessFilter.actor(request), "run-job", name, Audit.DONE);
    }

    private Optional<String> otherServer(String job) {
        return lock.guards(job) && !lock.isHeld() ? lock.holder().map(urls) : Optional.empty();
    }

    private static Document describe(Progress progress) {
        return new Document().with("Done", progress.done()).with("All", progress.total())
                .with("Units", progress.units());
    }
}
