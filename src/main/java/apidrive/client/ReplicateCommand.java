package apidrive.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import apidrive.client.chunks.ExtraServerOptions;
import apidrive.client.chunks.ManifestFile;
import apidrive.client.chunks.ReplicationResult;
import apidrive.client.chunks.Replicator;
import apidrive.client.chunks.ServerChunkList;
import apidrive.client.chunks.TransferOptions;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.LocalArguments;
import apidrive.client.cli.Progress;
import apidrive.client.cli.Report;
import apidrive.client.cli.Subcommand;
import apidrive.client.http.Http;
import apidrive.client.http.NodeQuery;
import apidrive.client.http.ServerUrl;
import apidrive.client.http.Tokens;
import apidrive.client.login.Login;
import apidrive.client.login.TokenFile;
import apidrive.client.sos.BlobMirror;
import apidrive.client.sos.BlobServerOptions;
import apidrive.common.manifest.Manifest;
import apidrive.common.manifest.ManifestReader;
import apidrive.common.wire.Durations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code replicate}: copies chunks that have too few copies. Runs from cron or as a daemon. */
@Command(name = "replicate", description = {
        "Copies chunks that have too few copies to more servers of their network.",
        "Without a network, uses the servers of the manifest and of --server, and adds new servers to the manifest.",
        "Exit code 0: every chunk has enough copies; 4: a chunk still has too few.",
        "With --daemon, repeats until the process is stopped.",
        "With --all, checks every chunk of each --server, a thousand at a time.",
        "Without manifests, mirrors SOS blobs between the blob servers; if there are none, works like --all."})
final class ReplicateCommand extends Subcommand {
    private static final int MAX_COPIES = 8;
    private static final Duration MAX_PAUSE = Duration.ofDays(365);

    /** A manifest can list any server, so reads carry the token only to {@code --server}. All writes carry it. */
    private record HttpClients(Http reading, Http writing) {
    }

    @Parameters(paramLabel = "FILE.apidrive", arity = "0..*", description = "The manifests.")
    private List<Path> manifestPaths = List.of();

    @Option(names = "--min-copies", paramLabel = "N", defaultValue = "2",
            description = "How many copies each chunk needs, 1 to 8. Default: ${DEFAULT-VALUE}.")
    private int copies;

    @Option(names = "--all", description = "Check every chunk of each --server instead of manifests.")
    private boolean isAll;

    @Option(names = "--token-file", paramLabel = "FILE", description = "File with a write token, if servers require "
            + "one; - reads it from standard input. The token is sent to every server that gets copies. With --all: "
            + "an admin token, which is sent only to --server.")
    private String tokenFile;

    @Option(names = "--writer-token-file", paramLabel = "FILE", description = "With --all: file with a write token, "
            + "if servers require one. The token is sent to every server that gets copies.")
    private String writerTokenFile;

    @Option(names = "--daemon", paramLabel = "DURATION", description = "Repeat forever, with this pause between "
            + "rounds, 1s to 365d. Each round retries earlier failures.")
    private Duration pause;

    @Option(names = {"-v", "--verbose", "-verbose"}, description = "Print on stderr the old and new servers of each "
            + "chunk that had too few copies.")
    private boolean isVerbose;

    @Mixin
    private ExtraServerOptions options;

    @Mixin
    private BlobServerOptions blobServers;

    @Mixin
    private TransferOptions transfer;

    private List<List<ServerUrl>> blobGroups = List.of();

    @Override
    public Integer call() throws InterruptedException {
        LocalArguments.require(spec, "to choose the copies of your files, run: apidrive storage policy");
        if (manifestPaths.isEmpty() && !isAll) {
            blobGroups = options.servers().isEmpty() ? blobServers.groups() : List.of();
            isAll = blobGroups.isEmpty() && (!options.servers().isEmpty() || Login.read().isPresent());
        }
        validate();
        if (manifestPaths.isEmpty() && blobGroups.isEmpty() && !isAll) {  // no failure in SOS either
            transfer.note("nothing to replicate: name a manifest, list blob servers in ~/.sos.conf, or log in");
        }
        Optional<String> token = Optional.ofNullable(tokenFile).map(TokenFile::read);
        Optional<String> writer = isAll ? Optional.ofNullable(writerTokenFile).map(TokenFile::read) : token;
        Tokens readTokens = Tokens.forServers(isAll ? options.serversOrDefault() : options.servers(), token);
        try (Http reading = transfer.http(readTokens); Http writing = transfer.http(Tokens.forAll(writer))) {
            HttpClients clients = new HttpClients(reading, writing);
            int code = runRound(readTokens, clients);
            while (pause != null) {
                Thread.sleep(pause);
                code = runRound(readTokens, clients);
            }
            return code;
        }
    }

    /** Processes all manifests or servers once; returns the exit code. */
    private int runRound(Tokens tokens, HttpClients clients) throws InterruptedException {
        Report report = new Report(transfer);
        if (isAll) {
            for (ServerUrl server : options.serversOrDefault()) {
                report.attempt(server.toString(), () -> replicate(new NodeQuery(server, tokens), clients, report));
            }
        }
        for (Path path : manifestPaths) {
            report.attempt(path.toString(), () -> replicate(path, clients, report));
        }
        BlobMirror mirror = new BlobMirror(clients.writing(), report, isVerbose ? transfer::note : _ -> { });
        boolean hasMinimum = spec.commandLine().getParseResult().hasMatchedOption("--min-copies");
        for (List<ServerUrl> group : blobGroups) {
            mirror.run(group, hasMinimum ? copies : group.size());
        }
        return report.finish();
    }

    private void validate() {
        if (copies < 1 || copies > MAX_COPIES) {
            throw new ParameterException(spec.commandLine(), "--min-copies must be 1 to " + MAX_COPIES);
        }
        if (isAll && !manifestPaths.isEmpty() || blobServers.isGiven() && blobGroups.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "give only one of manifests, --all and --blob-server");
        }
        boolean hasServerAndToken = tokenFile != null && !options.servers().isEmpty();
        if (isAll && !hasServerAndToken && Login.read().isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--all requires --server and --token-file, or a login");
        }
        if (writerTokenFile != null && !isAll) {
            throw new ParameterException(spec.commandLine(), "--writer-token-file requires --all");
        }
        if (pause != null && (pause.toSeconds() < 1 || pause.compareTo(MAX_PAUSE) > 0)) {
            throw new ParameterException(spec.commandLine(), "--daemon must be 1s to " + Durations.text(MAX_PAUSE));
        }
    }

    /** Replicates all chunks of a server. Throws if listing them fails, so a partial run never looks complete. */
    private void replicate(NodeQuery query, HttpClients clients, Report report) throws InterruptedException {
        ServerUrl server = query.server();
        ReplicationResult result = new ReplicationResult(server.toString(), copies);
        long usedSlots = query.get(server.slots()).number("Used").orElse(0);
        ServerChunkList pages = new ServerChunkList(query);
        try (Progress progress = transfer.itemProgress("replicate " + server, usedSlots)) {
            for (Optional<Manifest> page = pages.next(); page.isPresent(); page = pages.next()) {
                if (page.get().count() > 0) {
                    result.add(replicate(page.get(), clients, progress, result.isEmpty()));
                }
            }
        } catch (CommandFailure e) {
            if (!result.isEmpty()) {
                result.addTo(report);
            }
            throw e;
        }
        result.addTo(report);
    }

    private void replicate(Path path, HttpClients clients, Report report) throws IOException, InterruptedException {
        List<Manifest> files = new ArrayList<>(ManifestReader.read(Files.newInputStream(path)));
        boolean isChanged = false;
        for (int i = 0; i < files.size(); i++) {
            Replicator replicator = replicate(files.get(i), clients, report);
            isChanged |= replicator.updatedManifest().isPresent();
            files.set(i, replicator.updatedManifest().orElse(files.get(i)));
        }
        if (isChanged) {
            ManifestFile.write(files, path);
            transfer.note(path + ": added the servers that have the new copies");
        }
    }

    private Replicator replicate(Manifest manifest, HttpClients clients, Report report) throws InterruptedException {
        Replicator replicator;
        try (Progress progress = transfer.itemProgress("replicate " + manifest.name(), manifest.listedCopies())) {
            replicator = replicate(manifest, clients, progress, true);
        }
        ReplicationResult result = new ReplicationResult(manifest.name(), copies);
        result.add(replicator);
        result.addTo(report);
        return replicator;
    }

    private Replicator replicate(Manifest manifest, HttpClients clients, Progress progress, boolean warns)
            throws InterruptedException {
        Replicator replicator = new Replicator(clients.reading(), clients.writing(), manifest, copies,
                options.servers(), transfer, progress);
        if (warns && replicator.servers() < copies) {
            transfer.note("warning: " + copies + " copies requested, but only " + replicator.servers()
                    + (replicator.servers() == 1 ? " server is known" : " servers are known"));
        }
        replicator.run(transfer.connections(replicator.servers()));
        if (isVerbose) {
            replicator.describeCopies().forEach(transfer::note);
        }
        return replicator;
    }
}
