package apidrive.api.storage;

import java.util.List;
import java.util.Optional;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.webhook.EventFilter;
import apidrive.directory.features.webhook.Webhook;
import apidrive.directory.features.webhook.Webhooks;
import apidrive.drive.webhook.Receivers;
import apidrive.http.Fields;
import apidrive.http.auth.Authenticator;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** The webhooks of a space. No address is looked up or called before the caller's right has been checked. */
@Path("/api/drive/webhooks/{space}")
@Produces(Format.JSON_TYPE)
public record WebhookResource(Authenticator authenticator, Webhooks webhooks, Receivers receivers) {
    @GET
    public Document list(@PathParam("space") String space, @Context HttpServletRequest request) {
        Caller caller = caller(request);
        return new Document().with("MayAdd", webhooks.mayAdd(caller))
                .with("Webhooks", webhooks.list(space, caller).stream().map(WebhookResource::describe).toList());
    }

    /** Only this answer has the secret. */
    @POST
    @Consumes(Format.JSON_TYPE)
    public Document create(@PathParam("space") String space, Document body, @Context HttpServletRequest request) {
        Caller caller = caller(request);
        webhooks.requireMayAdd(space, caller);
        Fields fields = new Fields(body).only("Path", "Url", "Filters");
        Webhook created = webhooks.create(receivers.draft(FilePath.parse(space, fields.required("Path")).asFolder(),
                fields.required("Url"), filters(fields).orElse(List.of(EventFilter.ALL))), caller);
        return describe(created).with("Secret", receivers.secret(created).orElseThrow());
    }

    @PATCH
    @Path("{id}")
    @Consumes(Format.JSON_TYPE)
    public void update(@PathParam("space") String space, @PathParam("id") String id, Document body,
            @Context HttpServletRequest request) {
        Caller caller = caller(request);
        Fields fields = new Fields(body).only("IsPaused", "Filters");
        webhooks.update(space, Fields.id(id), fields.flag("IsPaused"), filters(fields), caller);
    }

    @DELETE
    @Path("{id}")
    public void delete(@PathParam("space") String space, @PathParam("id") String id,
            @Context HttpServletRequest request) {
        Caller caller = caller(request);
        webhooks.delete(space, Fields.id(id), caller);
    }

    @POST
    @Path("{id}/retry")
    public void retry(@PathParam("space") String space, @PathParam("id") String id,
            @Context HttpServletRequest request) {
        Caller caller = caller(request);
        webhooks.update(space, Fields.id(id), Optional.empty(), Optional.empty(), caller);
    }

    @POST
    @Path("{id}/test")
    public Document test(@PathParam("space") String space, @PathParam("id") String id,
            @Context HttpServletRequest request) {
        Caller caller = caller(request);
        Optional<String> error = receivers.test(webhooks.find(space, Fields.id(id), caller));
        return new Document().with("IsDelivered", error.isEmpty()).with("Error", error.orElse(null));
    }

    private Caller caller(HttpServletRequest request) {
        return authenticator.requireAccountOrAdministrator(request);
    }

    private static Optional<List<EventFilter>> filters(Fields fields) {
        return fields.objects("Filters").map(all -> all.stream().map(WebhookResource::filter).toList());
    }

    private static EventFilter filter(Document document) {
        Fields fields = new Fields(document).only("Id", "Events", "Prefix", "Suffix");
        List<EventFilter.Kind> kinds = fields.texts("Events")
                .map(texts -> texts.stream().map(EventFilter.Kind::parse).toList()).orElse(EventFilter.ALL.kinds());
        return new EventFilter(fields.text("Id").orElse(""), kinds, fields.text("Prefix").orElse(""),
                fields.text("Suffix").orElse(""));
    }

    private static Document describe(Webhook webhook) {
        Webhook.Progress progress = webhook.progress();
        return new Document().with("Id", webhook.id().toString()).with("Arn", webhook.arn())
                .with("Space", webhook.folder().space()).with("Path", webhook.folder().toString())
                .with("Url", webhook.url().toString())
                .with("Filters", webhook.filters().stream().map(EventFilter::document).toList())
                .with("CreatedAt", webhook.createdAt()).with("State", state(webhook))
                .with("Behind", progress.behind()).with("BehindSince", progress.behindSince().orElse(null))
                .with("DeliveredAt", progress.deliveredAt().orElse(null))
                .with("MissedAt", progress.missedAt().orElse(null)).with("Failures", progress.failures())
                .with("RetryAt", progress.retryAt().orElse(null)).with("FailedAt", progress.failedAt().orElse(null))
                .with("Error", progress.error().orElse(null));
    }

    private static String state(Webhook webhook) {
        if (webhook.isStopped()) {
            return "stopped";
        }
        if (webhook.isPaused()) {
            return "paused";
        }
        return webhook.progress().failures() > 0 ? "failing" : "active";
    }
}
