package apidrive.client.desktop;

import static apidrive.client.desktop.DesktopSettings.usage;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;

import apidrive.client.http.NodeQuery;
import apidrive.client.http.ServerUrl;
import apidrive.client.login.Login;
import apidrive.client.login.SessionOptions;
import apidrive.client.login.TokenFile;
import apidrive.common.net.DesktopUrl;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Finds the identity of a member: in its folder, in its settings, or by registering it. */
final class Registration {
    private static final int MAX_NAME_CHARS = 64;

    @Option(names = "--space", paramLabel = "NAME", description = "First start: the space to lend to, such as that of "
            + "a group. Default: your own.")
    private String space;

    @Option(names = "--shared", description = "First start: lend to all spaces. Only for administrators.")
    private boolean isShared;

    @Option(names = "--zone", paramLabel = "NAME", description = "First start: a name for members that may fail "
            + "together, such as those in one building.")
    private String zone;

    @Option(names = "--token-file", paramLabel = "FILE", description = "First start: file with a token to use instead "
            + "of your login; - reads it from standard input.")
    private String tokenFile;

    @Option(names = "--fingerprint", paramLabel = "HEX", description = "With ssl:// and a GUID: the fingerprint of "
            + "the server's key, from the answer to the registration.")
    private String fingerprint;

    @Mixin
    private SessionOptions session;

    /** Returns the identity. Saves a new one in the folder, unless the member acts as Cloudstrype's client. */
    DesktopIdentity identity(DesktopSettings settings, Path folder, PrintWriter out)
            throws IOException, InterruptedException {
        List<String> servers = settings.servers();
        if (servers.size() > 1 && !servers.stream().allMatch(text -> DesktopUrl.parse(text).isPresent())) {
            throw usage("name either one http or https server, or addresses such as ssl://HOST:PORT");
        }
        List<DesktopUrl> addresses =
                servers.stream().flatMap(text -> DesktopUrl.parse(text).stream()).distinct().toList();
        Optional<ServerUrl> server = addresses.isEmpty() ? servers.stream().findFirst().map(Registration::httpUrl)
                : Optional.empty();
        Optional<DesktopIdentity> saved = DesktopIdentity.read(folder);
        if (saved.isPresent()) {
            requireSameMember(saved.get(), server, settings.guid(), folder);
            return saved.get().with(addresses, fingerprint());
        }
        DesktopIdentity identity = addresses.isEmpty()
                ? register(server.orElseGet(Login::defaultServer), name(settings, folder), out)
                : given(settings.guid(), addresses);
        if (identity.isExtended()) {
            identity.save(folder);
        }
        return identity;
    }

    private DesktopIdentity register(ServerUrl server, String name, PrintWriter out) throws InterruptedException {
        String token = tokenFile != null ? TokenFile.read(tokenFile) : Login.at(server).map(Login::token)
                .orElseThrow(() -> usage("run apidrive login " + server + " first, or use --token-file"));
        Document member = new Document().with("Name", name).with("Space", space).with("IsShared", isShared)
                .with("Zone", zone);
        AtomicReference<Document> answer = new AtomicReference<>();
        session.runForStores(new NodeQuery(server, token).via(Login.nodes(server, out)),
                query -> answer.set(query.send("POST", server.api("storage/members"), member)));
        DesktopIdentity identity = DesktopIdentity.parse(answer.get(), Optional.of(server), "the answer of " + server);
        out.println("registered as '" + name + "' at " + server);
        return identity;
    }

    private DesktopIdentity given(Optional<UUID> guid, List<DesktopUrl> addresses) {
        return new DesktopIdentity(guid.orElseThrow(() -> usage("with ssl:// or tcp://, --name must be the GUID of a "
                + "registered member; to register a new one, name the server's http or https URL")), addresses,
                fingerprint(), Optional.empty());
    }

    private Optional<Digest> fingerprint() {
        return Optional.ofNullable(fingerprint).map(text -> Digest.parse(text)
                .orElseThrow(() -> usage("a fingerprint has 64 hexadecimal digits")));
    }

    private static void requireSameMember(DesktopIdentity saved, Optional<ServerUrl> server, Optional<UUID> guid,
            Path folder) {
        if (server.isPresent() && !server.equals(saved.registeredAt())) {
            throw usage(folder + " belongs to a member of " + saved.servers().get(0) + "; omit --server, or use "
                    + "another folder");
        }
        if (guid.isPresent() && !guid.get().equals(saved.guid())) {
            throw usage(folder + " belongs to a member with another GUID; omit --name, or use another folder");
        }
    }

    private static ServerUrl httpUrl(String text) {
        try {
            if (text.matches("(?i)(tcp|ssl):.*")) {
                throw usage("'" + text + "' is not an address such as ssl://HOST:PORT");
            }
            return ServerUrl.parseArgument(text);
        } catch (IllegalArgumentException e) {
            throw usage(e.getMessage());
        }
    }

    private static String name(DesktopSettings settings, Path folder) throws IOException {
        if (settings.guid().isPresent()) {  // it would be shown to others as the name
            throw usage("a GUID as --name needs a --server such as ssl://HOST:PORT");
        }
        return settings.name().orElseGet(() -> {
            String name = (hostName() + " " + folder.getFileName()).replaceAll("[^\\p{L}\\p{N} ._-]", "_");
            return name.substring(0, Math.min(name.length(), MAX_NAME_CHARS));
        });
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName().split("\\.")[0];
        } catch (UnknownHostException _) {
            return "computer";
        }
    }
}
