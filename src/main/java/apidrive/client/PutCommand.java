package apidrive.client;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.client.chunks.Destination;
import apidrive.client.chunks.GatewayServer;
import apidrive.client.chunks.ManifestFile;
import apidrive.client.chunks.ManifestUpload;
import apidrive.client.chunks.NamedServers;
import apidrive.client.chunks.NetworkServers;
import apidrive.client.chunks.ObjectPut;
import apidrive.client.chunks.PutJournal;
import apidrive.client.chunks.TransferOptions;
import apidrive.client.chunks.UploadSource;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.LocalArguments;
import apidrive.client.cli.Progress;
import apidrive.client.cli.Report;
import apidrive.client.cli.Subcommand;
import apidrive.client.files.DrivePath;
import apidrive.client.http.Discovery;
import apidrive.client.http.Http;
import apidrive.client.http.NetworkView;
import apidrive.client.http.Reachability;
import apidrive.client.http.ServerUrl;
import apidrive.client.http.Tokens;
import apidrive.client.login.Login;
import apidrive.client.login.TokenFile;
import apidrive.common.manifest.ChunkedFile;
import apidrive.common.manifest.Manifest;
import apidrive.common.manifest.ManifestReader;
import apidrive.common.name.ShellWord;
import apidrive.common.problem.ProblemException;
import apidrive.common.text.Formats;
import apidrive.common.wire.Document;
import apidrive.common.wire.DriveRequest;
import apidrive.common.wire.Lifetime;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code put}: stores files and writes their manifests. */
@Command(name = "put", description = {
        "Stores files as public chunks for a time, and writes the manifest FILE.apidrive, which get needs.",
        "The chunks are not encrypted, even after a login. To copy a file to your folders, use cp.",
        "Servers delete the chunks after 30 days without use, by default; --object keeps them."})
final class PutCommand extends Subcommand {
    private static final String MANIFEST = ".apidrive";
    private static final String JOURNAL = ".part";
    private static final String OBJECT_JOURNAL = ".object.part";
    private static final int DEFAULT_COPIES = 3;

    /** Where all files go. {@code network} is empty if the given servers do not form a network. */
    private record Target(Optional<NetworkView> network, Destination destination) {
    }

    private record Done(Path file, Path manifestPath, Manifest manifest, ManifestUpload upload, Duration took) {
    }

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "The files to store.")
    private List<Path> files;

    @Option(names = "--server", paramLabel = "URL", split = ",", description = "A server to store on; "
            + "repeat the option or use commas for several. Default: the server of your login.")
    private List<ServerUrl> servers;

    @Option(names = "--copies", paramLabel = "N", description = "Copies of each chunk. Default: the setting of the "
            + "network, or 3 if the servers are not in a network.")
    private Integer copies;

    @Option(names = "--ack", paramLabel = "N",
            description = "How many copies the network makes before it answers, 1 to 8 or "
            + "all; it makes the rest later. Default: the setting of the network.")
    private String ack;

    @Option(names = "--direct", description = "Send every copy directly to one of the given servers, even if they "
            + "are in a network.")
    private boolean direct;

    @Option(names = "--object", description = "Store each file as an object on the first server, and print its root. "
            + "With the root, get downloads the file from any server of the network. Writes no manifest.")
    private boolean asObject;

    @Option(names = "--lifetime", paramLabel = "DURATION", description = "With --object: how long the object is kept: "
            + "seconds, or a duration such as 30d or 12h. Default: until it is deleted.")
    private String lifetime;

    @Option(names = "--out", paramLabel = "PATH", description = "The file for the manifest, or a folder such as "
            + "lists/. Default: FILE.apidrive.")
    private OutputPath out;

    @Option(names = "--force", description = "Overwrite any file at the path of the manifest.")
    private boolean force;

    @Option(names = "--token-file", paramLabel = "FILE", description = "File with a write token, if servers require "
            + "one; - reads it from standard input. The token is sent only to --server.")
    private String tokenFile;

    @Mixin
    private TransferOptions transfer;

    private Target target;

    @Override
    public Integer call() throws InterruptedException {
        refuseTarget();
        if (copies != null && copies < 1) {
            throw new ParameterException(spec.commandLine(), "--copies must be at least 1");
        }
        Integer ackCount = ack == null ? null : acknowledgements(ack);
        if (out != null && files.size() > 1 && !out.isFolder()) {
            throw new ParameterException(spec.commandLine(), "--out must be a folder if there are several files");
        }
        if (asObject && (out != null || direct)) {
            throw new ParameterException(spec.commandLine(), "--object cannot be used with --out or --direct: "
                    + "an object has no manifest, and its server makes the copies");
        }
        validateLifetime();
        servers = servers == null ? List.of(Login.defaultServer()) : servers;
        List<ServerUrl> distinct = servers.stream().distinct().toList();
        transfer.validate();
        Report report = new Report(transfer);
        try (Http http = http(distinct)) {
            for (Path file : files) {
                if (Files.isDirectory(file)) {
                    report.addFailure(file.toString(), ExitCode.FAILED,
                            "it is a folder; apidrive cp -r FOLDER drive:/ copies it to the drive");
                    continue;
                }
                report.attempt(file.toString(), asObject ? () -> putObject(file, http, report) : () -> {
                    Path manifestPath = manifestPath(file);
                    checkOverwrite(manifestPath, file);
                    target = target != null ? target : target(http, distinct, ackCount);
                    put(file, manifestPath, http, report);
                });
            }
        }
        return report.finish();
    }

    /** A user who writes a target expects a private file at that path, and would get a public one without a name. */
    private void refuseTarget() {
        List<String> typed = spec.positionalParameters().get(0).originalStringValues();
        String last = typed.getLast();
        String words = typed.size() > 1 && DrivePath.isOnDrive(last)
                ? typed.stream().map(ShellWord::of).collect(Collectors.joining(" ")) : "FILE drive:/FOLDER/";
        String advice = "nothing was stored. To copy files to the drive, run: apidrive cp " + words;
        LocalArguments.require(spec, advice);
        if (files.size() > 1 && Files.notExists(Path.of(last))) {
            throw new ParameterException(spec.commandLine(),
                    "there is no file " + last + ", and put takes no target; " + advice);
        }
    }

    /** Another node may answer for a server that only passes the bytes on, but not for one that must keep them. */
    private Http http(List<ServerUrl> named) {
        Tokens tokens = Tokens.forServers(named, Optional.ofNullable(tokenFile).map(TokenFile::read));
        return asObject || !direct && usesLogin(named) ? transfer.http(tokens, named.get(0)) : transfer.http(tokens);
    }

    private boolean usesLogin(List<ServerUrl> named) {
        return tokenFile == null && named.size() == 1 && Login.at(named.get(0)).isPresent();
    }

    private void validateLifetime() {
        if (lifetime != null && !asObject) {
            throw new ParameterException(spec.commandLine(),
                    "--lifetime requires --object: chunks live as long as their lease");
        }
        try {
            Optional.ofNullable(lifetime).ifPresent(Lifetime::parse);
        } catch (ProblemException e) {
            throw new ParameterException(spec.commandLine(), "--lifetime: " + e.detail());
        }
    }

    private void putObject(Path file, Http http, Report report) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        Reachability.requireAny(http, servers.subList(0, 1));
        Path journal = file.resolveSibling(file.getFileName() + OBJECT_JOURNAL);
        String query = Stream.of(copies == null ? "" : "copies=" + copies, ack == null ? "" : "ack=" + ack)
                .filter(parameter -> !parameter.isEmpty()).collect(Collectors.joining("&"));
        ObjectPut.Options options = new ObjectPut.Options(query.isEmpty() ? "" : "?" + query,
                Optional.ofNullable(lifetime), false);
        ObjectPut.Done done;
        try (Progress progress = transfer.progress("put " + file.getFileName(), Files.size(file), 0)) {
            done = new ObjectPut(http, servers.get(0), options, transfer.retryTimeout())
                    .put(new UploadSource.Plain(file), journal, progress);
        }
        Files.delete(journal);
        String link = servers.get(0).view(done.root()).toString();
        Duration took = Duration.ofNanos(System.nanoTime() - startNanos);
        report.addResult(new Document().with("File", file.toString()).with("Root", done.root().toString())
                .with("Url", done.url().toString()).with("Link", link)
                .with("Bytes", done.bytes()).with("Sha256", done.sha256()).with("Seconds", took.toNanos() / 1e9),
                file + ": " + Formats.bytes(done.bytes()) + " in " + Progress.duration(took) + ", object "
                + done.root() + " " + link,
                ExitCode.DONE);
    }

    private Target target(Http http, List<ServerUrl> named, Integer ackCount) throws InterruptedException {
        Reachability.requireAny(http, named);
        Optional<NetworkView> network = direct ? Optional.empty() : new Discovery(http).common(named);
        return new Target(network, network.<Destination>map(known -> networkDestination(known, named, ackCount))
                .orElseGet(() -> directDestination(named)));
    }

    private int acknowledgements(String text) {
        try {
            return DriveRequest.ack(text);
        } catch (ProblemException _) {
            throw new ParameterException(spec.commandLine(),
                    "--ack must be 1 to " + DriveRequest.MAX_COPIES + " or all");
        }
    }

    private Destination networkDestination(NetworkView network, List<ServerUrl> named, Integer ackCount) {
        if (copies != null && copies > DriveRequest.MAX_COPIES) {
            throw new ParameterException(spec.commandLine(), "--copies must be at most " + DriveRequest.MAX_COPIES
                    + " in a network; --direct stores on more servers");
        }
        int requestedCopies = requestedCopies(network);
        if (network.size() < requestedCopies) {
            transfer.note("warning: " + requestedCopies + " copies requested, but the network " + network.name()
                    + " has " + network.size() + " servers that accept chunks");
        }
        Destination all = new NetworkServers(network, named, copies, ackCount);
        return tokenFile != null || usesLogin(named) ? new GatewayServer(named.get(0), all) : all;
    }

    private int requestedCopies(NetworkView network) {
        return copies == null ? network.copies() : copies;
    }

    private Destination directDestination(List<ServerUrl> named) {
        int requestedCopies = copies == null ? DEFAULT_COPIES : copies;
        boolean expectsCopies = copies != null || named.size() > 1;
        if (expectsCopies && named.size() < requestedCopies) {
            String reason = named.size() == 1 ? "one server is given: each chunk is stored once"
                    : named.size() + " servers are given: each chunk is stored " + named.size() + " times";
            transfer.note("warning: " + requestedCopies + " copies requested, but only " + reason);
        }
        if (ack != null) {
            transfer.note("warning: --ack is ignored with --direct, or if the servers are not in a network");
        }
        return new NamedServers(named, requestedCopies);
    }

    private void put(Path file, Path manifestPath, Http http, Report report) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        Destination destination = target.destination();
        Path journalPath = manifestPath.resolveSibling(manifestPath.getFileName() + JOURNAL);
        try (ChunkedFile source = ChunkedFile.open(file);
             PutJournal journal = PutJournal.open(journalPath,
                     destination.servers().stream().map(ServerUrl::toString).toList(),
                     source.count(), Instant.now())) {
            ManifestUpload upload;
            Manifest manifest;
            try (Progress progress = transfer.progress("put " + file.getFileName(), source.length(), 0)) {
                upload = new ManifestUpload(http, destination, transfer.retryTimeout(), progress);
                manifest = upload.run(source, file.getFileName().toString(), journal,
                        transfer.connections(destination.servers().size()));
            }
            if (!source.isUnchanged()) {
                throw new CommandFailure(ExitCode.INCOMPLETE,
                        "the file changed during the upload; run the same command again to store the changes");
            }
            ManifestFile.write(List.of(manifest), manifestPath);
            journal.discard();
            reportStored(new Done(file, manifestPath, manifest, upload,
                    Duration.ofNanos(System.nanoTime() - startNanos)), report);
        }
    }

    private void reportStored(Done done, Report report) {
        Optional<NetworkView> network = target.network();
        int copyCount = network.map(this::requestedCopies).orElse(target.destination().acknowledgements());
        Manifest manifest = done.manifest();
        ManifestUpload upload = done.upload();
        if (upload.underReplicated() > 0) {
            transfer.note("warning: " + upload.underReplicated() + " of " + manifest.count()
                    + " chunks have fewer copies than "
                    + copyCount + ": servers gave the same chunk different ids, and a manifest can list only one");
        }
        String copied = network.map(known -> " chunks stored in the network " + known.name() + ", so far on at least "
                + upload.minReplicas() + " of " + copyCount + " servers each, in ")
                .orElse(" chunks stored " + copyCount + (copyCount == 1 ? " time in " : " times in "));
        report.addResult(new Document().with("File", done.file().toString())
                .with("Manifest", done.manifestPath().toString())
                .with("Bytes", manifest.length()).with("Chunks", manifest.count())
                .with("Network", network.map(NetworkView::name).orElse(null)).with("Copies", copyCount)
                .with("MinReplicas", upload.minReplicas())
                .with("CopiesStoredBefore", upload.resumedCopies())
                .with("ChunksWithFewerCopies", upload.underReplicated())
                .with("Seconds", done.took().toNanos() / 1e9),
                done.file() + ": " + Formats.bytes(manifest.length()) + " in "
                + manifest.count() + copied + Progress.duration(done.took()) + ", manifest " + done.manifestPath()
                + " (expires if unused; cp stores permanently)", ExitCode.DONE);
    }

    private Path manifestPath(Path file) throws IOException {
        if (out != null && !out.isFolder()) {
            return out.path();
        }
        String name = file.getFileName() == null ? "root" : file.getFileName() + MANIFEST;
        return out != null ? out.fileInFolder(Path.of(name)) : file.resolveSibling(name);
    }

    /** Without {@code --force}, allows overwriting only a manifest of the same file. */
    private void checkOverwrite(Path manifestPath, Path file) throws IOException {
        if (force || !Files.exists(manifestPath)) {
            return;
        }
        try {
            List<Manifest> found = ManifestReader.read(Files.newInputStream(manifestPath));
            if (found.size() == 1 && found.get(0).name().equals(file.getFileName().toString())) {
                return;
            }
        } catch (ProblemException _) {
            throw new FileAlreadyExistsException(manifestPath.toString());
        }
        throw new FileAlreadyExistsException(manifestPath.toString());
    }
}
