package apidrive.api.admin.node;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;

import apidrive.api.admin.SetupReport;
import apidrive.api.node.NodeResource;
import apidrive.chunk.ChunkService;
import apidrive.chunk.Slots;
import apidrive.cluster.membership.Membership;
import apidrive.cluster.membership.member.ServerState;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.Setting;
import apidrive.common.config.SettingGroup;
import apidrive.common.config.Settings;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.http.connection.TomcatSettings;
import apidrive.parser.Sandbox;
import apidrive.parser.picture.Converter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** Describes this node: its identity, its slots and their expiry, and its settings with their origins. */
@Path("/api/admin")
@Produces(Format.JSON_TYPE)
public record NodeAdminResource(NodeResource.Identity identity, Instant startedAt, NodeConfig config,
        ChunkService chunks, ChunkTable table, Membership membership) {
    /** The warnings concern the address and the connector through which this request came. */
    @GET
    @Path("node")
    public Document node(@Context HttpServletRequest request, @Context HttpServletResponse response) {
        SetupReport setup = new SetupReport(config, request.getServerName(), request.getContextPath(),
                TomcatSettings.of(response));
        return new Document().with("Id", identity.id().toString()).with("Url", identity.url().toString())
                .with("Zone", identity.zone())
                .with("State", ServerState.of(membership.self().profile().declared()).text())
                .with("Version", identity.version())
                .with("StartedAt", startedAt).with("Warnings", setup.warnings())
                .with("Java", System.getProperty("java.vendor") + " " + System.getProperty("java.version"))
                .with("System", System.getProperty("os.name") + " " + System.getProperty("os.version") + ", "
                        + Runtime.getRuntime().availableProcessors() + " processors")
                .with("Parser", new Document().with("IsConfined", Sandbox.failure().isEmpty())
                        .with("Reason", Sandbox.failure().orElse(""))
                        .with("AllowsUnconfinedConverters", config.allowsUnconfinedConverters()))
                .with("Converters", Arrays.stream(Converter.values()).map(converter -> new Document()
                        .with("Program", converter.program()).with("DebianPackage", converter.debianPackage())
                        .with("Files", converter.files()).with("NeedsSandbox", converter.needsSandbox())
                        .with("IsInstalled", converter.path().isPresent())).toList());
    }

    /** Returns the slot counts, and the chunks and bytes that expire on each day (UTC) unless they are retrieved. */
    @GET
    @Path("slots")
    public Document slots() {
        Slots slots = chunks.slots();
        return new Document().with("Total", slots.total()).with("Used", slots.used()).with("Free", slots.free())
                .with("LifetimeSeconds", chunks.lifetime().toSeconds())
                .with("Calendar", table.calendar().stream().map(day -> new Document().with("Day", day.day().toString())
                        .with("Chunks", day.chunks()).with("Bytes", day.bytes()).with("Room", day.room())).toList());
    }

    @GET
    @Path("settings")
    public List<Document> settings() {
        return Arrays.stream(SettingGroup.values())
                .flatMap(group -> group.settings().stream().map(setting -> describe(setting, group))).toList();
    }

    private Document describe(Setting setting, SettingGroup group) {
        Settings settings = config.settings();
        return new Document().with("Key", setting.environmentKey()).with("Group", group.title())
                .with("Value", settings.redactedText(setting)).with("Default", setting.defaultValue())
                .with("Origin", LowerCase.of(settings.value(setting).origin().name()))
                .with("Meaning", setting.meaning());
    }
}
