package apidrive.client;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.client.chunks.ManifestDownload;
import apidrive.client.chunks.ObjectTree;
import apidrive.client.chunks.TransferOptions;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.LocalArguments;
import apidrive.client.cli.Progress;
import apidrive.client.cli.Prompt;
import apidrive.client.cli.Report;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.files.DrivePath;
import apidrive.client.files.Link;
import apidrive.client.files.copy.LinkDownload;
import apidrive.client.http.Http;
import apidrive.client.http.Reachability;
import apidrive.client.http.ServerUrl;
import apidrive.client.login.Login;
import apidrive.common.manifest.ChunkedFile;
import apidrive.common.manifest.Manifest;
import apidrive.common.manifest.ManifestReader;
import apidrive.common.manifest.PartialFile;
import apidrive.common.name.FileName;
import apidrive.common.name.ShellWord;
import apidrive.common.problem.ProblemException;
import apidrive.common.text.Formats;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code get}: downloads a link, an object, or the files of a manifest. */
@Command(name = "get", description = {"Downloads a link, an object, or the files of a manifest.",
        "The link of a folder gives a zip file. To download a path such as drive:/a.pdf, use cp."})
final class GetCommand extends Subcommand {
    @Parameters(paramLabel = "LINK|ROOT|FILE.apidrive", description = "A link from the web page or from share; the "
            + "root of an object on --server or the server of your login; or a manifest.")
    private String source;

    @Option(names = "--out", paramLabel = "PATH", description = "Where to write: a file, or a folder such as back/. "
            + "Default: the current folder.")
    private OutputPath out = OutputPath.CURRENT_FOLDER;

    @Option(names = "--password-file", paramLabel = "FILE", description = "File whose first line is the password of "
            + "the link; - reads it from standard input. Default: ask if the link needs one.")
    private String passwordFile;

    @Option(names = "--force", description = "Overwrite existing files.")
    private boolean force;

    @Mixin
    private ReadOptions options;

    @Mixin
    private TransferOptions transfer;

    private final Set<String> usedNames = new HashSet<>();

    @Override
    public Integer call() throws InterruptedException {
        LocalArguments.require(spec, DrivePath.isOnDrive(source)
                ? "to download it, run: apidrive cp -r " + ShellWord.of(source) + " ."
                : "download to this computer first, then run: apidrive cp FILE drive:/FOLDER/");
        Report report = new Report(transfer);
        if (Link.isLink(source)) {
            report.attempt("link", () -> get(Link.parse(source), report));  // errors must not show its secret
            return report.finish();
        }
        Map<Path, Manifest> wanted = new LinkedHashMap<>();
        Optional<ChunkId> root = root();
        List<ServerUrl> servers = root.isPresent() ? options.serversOrDefault() : List.of();
        try (Http http = http()) {
            report.attempt(source, () -> wanted.putAll(targets(manifests(root, servers, http))));
            for (Map.Entry<Path, Manifest> entry : wanted.entrySet()) {
                report.attempt(entry.getKey().toString(), () -> get(entry.getValue(), entry.getKey(), http, report));
            }
        }
        return report.finish();
    }

    /** If the server of the login fails, another full node of its drive answers. */
    private Http http() {
        return Login.read().map(login -> transfer.http(options.tokens(), login.server()))
                .orElseGet(() -> transfer.http(options.tokens()));
    }

    /** Returns the argument as the root of an object; empty if it is a file or not an id. */
    private Optional<ChunkId> root() {
        return Files.exists(Path.of(source)) ? Optional.empty() : ChunkId.parse(source);
    }

    private List<Manifest> manifests(Optional<ChunkId> root, List<ServerUrl> servers, Http http)
            throws IOException, InterruptedException {
        if (root.isEmpty()) {
            return ManifestReader.read(Files.newInputStream(Path.of(source)));
        }
        Reachability.requireAny(http, servers);
        return List.of(new ObjectTree(http, servers, transfer.retryTimeout()).manifest(root.get()));
    }

    private Map<Path, Manifest> targets(List<Manifest> files) throws IOException {
        if (files.isEmpty()) {
            throw MALFORMED.because("the manifest names no file");
        }
        Map<Path, Manifest> targets = new LinkedHashMap<>();
        if (files.size() == 1 && !out.isFolder()) {
            targets.put(out.path(), files.get(0));
            return targets;
        }
        for (Manifest file : files) {
            targets.put(out.fileInFolder(localName(file.name())), file);
        }
        return targets;
    }

    private static Path localName(String name) {
        try {
            return FileName.local(name);
        } catch (ProblemException e) {
            throw new CommandFailure(ExitCode.FAILED, e.detail() + "; choose a name with --out");
        }
    }

    private void get(List<Link> links, Report report) throws InterruptedException {
        boolean isSeveral = links.size() > 1;
        try (Http http = http()) {
            Reachability.requireAny(http, List.of(links.get(0).server()));
            for (Link link : links) {
                report.attempt(isSeveral ? "file " + (links.indexOf(link) + 1) + " of the link" : "link",
                        () -> get(link, isSeveral || out.isFolder(), http, report));
            }
        }
    }

    private void get(Link link, boolean isIntoFolder, Http http, Report report)
            throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        LinkDownload download = LinkDownload.open(http, link, () -> Prompt.password(passwordFile), transfer);
        Path target = isIntoFolder ? out.fileInFolder(localName(unusedName(download.name()))) : out.path();
        requireParent(target);
        boolean isNew = download.saveAs(target, force);
        long bytes = Files.size(target);
        Duration took = Duration.ofNanos(System.nanoTime() - startNanos);
        String text = isNew ? Formats.bytes(bytes) + " in " + Progress.duration(took) : "already downloaded";
        report.addResult(new Document().with("File", target.toString()).with("Name", download.name())
                .with("Bytes", bytes).with("Seconds", took.toNanos() / 1e9),
                Table.printable(target + ": " + text), ExitCode.DONE);
    }

    /** Numbers the files of a link that have the same name: a.txt, 2-a.txt. */
    private String unusedName(String name) {
        String unused = name;
        for (int number = 2; !usedNames.add(unused); number++) {
            unused = number + "-" + name;
        }
        return unused;
    }

    private void get(Manifest manifest, Path target, Http http, Report report)
            throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS) && !force) {
            if (!isSame(manifest, target)) {
                throw new FileAlreadyExistsException(target.toString());
            }
            report.addResult(result(manifest, target, manifest.length(), 0, startNanos),
                    Table.printable(target + ": already downloaded"), ExitCode.DONE);
            return;
        }
        requireParent(target);
        requireReachableServer(manifest, http);
        try (PartialFile partialFile = PartialFile.open(manifest, target)) {
            if (partialFile.writtenChunks() > 0) {
                transfer.note(target + ": " + partialFile.writtenChunks() + " of " + manifest.count()
                        + " chunks remain from an interrupted run");
            }
            long total = manifest.isSized() ? manifest.length() : (long) manifest.count() * Chunk.MAX_BYTES;
            int fetched;
            try (Progress progress = transfer.progress("get " + target.getFileName(), total,
                    partialFile.writtenBytes())) {
                fetched = new ManifestDownload(http, manifest, partialFile, options.servers(), transfer, progress)
                        .run(transfer.connections(manifest.endpoints().size()));
                partialFile.finish(force);
            } catch (FileAlreadyExistsException e) {
                throw e;
            } catch (IOException e) {
                throw new CommandFailure(ExitCode.INCOMPLETE,
                        Report.describe(e) + ". Run the same command again to resume");
            }
            long bytes = partialFile.writtenBytes();
            report.addResult(result(manifest, target, bytes, fetched, startNanos),
                    Table.printable(target + ": ") + Formats.bytes(bytes) + " in "
                    + manifest.count() + " chunks from " + manifest.endpoints().size() + " servers in "
                    + Progress.duration(Duration.ofNanos(System.nanoTime() - startNanos)), ExitCode.DONE);
        }
    }

    private static void requireParent(Path target) {
        Path folder = target.toAbsolutePath().getParent();
        if (!Files.isDirectory(folder)) {
            throw new CommandFailure(ExitCode.FAILED, "there is no folder " + folder);
        }
    }

    /** Checks all servers that the download may use, unless the manifest has URLs of another system. */
    private void requireReachableServer(Manifest manifest, Http http) throws InterruptedException {
        List<ServerUrl> listed = manifest.endpoints().stream().flatMap(url -> ServerUrl.ofRetrieve(url).stream())
                .toList();
        if (!listed.isEmpty() && listed.size() == manifest.endpoints().size()) {
            Set<ServerUrl> servers = new HashSet<>(listed);
            servers.addAll(options.servers());
            Login.read().map(Login::server).ifPresent(servers::add);
            Reachability.requireAny(http, servers);
        }
    }

    private static Document result(Manifest manifest, Path target, long bytes, int fetched, long startNanos) {
        return new Document().with("File", target.toString()).with("Name", manifest.name()).with("Bytes", bytes)
                .with("Chunks", manifest.count()).with("ChunksFetched", fetched)
                .with("Seconds", (System.nanoTime() - startNanos) / 1e9);
    }

    /** Whether the existing file matches the manifest. False if a chunk cannot be verified. */
    private static boolean isSame(Manifest manifest, Path target) throws IOException {
        if (!Files.isRegularFile(target) || !manifest.isSized() || Files.size(target) != manifest.length()) {
            return false;
        }
        try (ChunkedFile file = ChunkedFile.open(target)) {
            for (int order = 0; order < manifest.count(); order++) {
                if (manifest.count() != file.count() || !manifest.isVerifiable(order)
                        || manifest.size(order).getAsInt() != file.size(order)) {
                    return false;
                }
                byte[] data = new byte[file.size(order)];
                file.read(order, data, 0);
                if (!manifest.accepts(order, data)) {
                    return false;
                }
            }
        }
        return true;
    }
}
