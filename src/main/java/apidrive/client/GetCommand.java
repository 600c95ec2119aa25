package apidrive.client;

import static apidrive.problem.Problem.MALFORMED;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.client.cli.Report;
import apidrive.client.http.Http;
import apidrive.client.http.ServerUrl;
import apidrive.client.transfer.ManifestDownload;
import apidrive.client.transfer.ObjectTree;
import apidrive.client.transfer.TransferOptions;
import apidrive.manifest.ChunkedFile;
import apidrive.manifest.FileName;
import apidrive.manifest.Manifest;
import apidrive.manifest.ManifestReader;
import apidrive.manifest.PartialFile;
import apidrive.problem.ProblemException;
import apidrive.wire.Chunk;
import apidrive.wire.ChunkId;
import apidrive.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code get}: downloads the files of a manifest. */
@Command(name = "get", description = "Downloads the files of a manifest, or an object.",
        mixinStandardHelpOptions = true)
final class GetCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FILE.apidrive|ROOT", description = "The manifest, or the root of an object "
            + "on --server or the server of your login.")
    private Path manifestPath;

    @Option(names = "--out", paramLabel = "PATH",
            description = "Where to write: a file, or a folder. "
                    + "Default: the names in the manifest, in the current folder.")
    private Path out;

    @Option(names = "--force", description = "Overwrite existing files.")
    private boolean force;

    @Mixin
    private ReadOptions options;

    @Mixin
    private TransferOptions transfer;

    @Override
    public Integer call() throws InterruptedException {
        Report report = new Report(transfer);
        Map<Path, Manifest> wanted = new LinkedHashMap<>();
        Optional<ChunkId> root = root();
        List<ServerUrl> servers = root.isPresent() ? options.serversOrDefault() : List.of();
        try (Http http = transfer.http(options.tokens())) {
            report.attempt(manifestPath.toString(), () -> wanted.putAll(targets(manifests(root, servers, http))));
            for (Map.Entry<Path, Manifest> entry : wanted.entrySet()) {
                report.attempt(entry.getKey().toString(), () -> get(entry.getValue(), entry.getKey(), http, report));
            }
        }
        return report.finish();
    }

    /** Returns the argument as the root of an object; empty if it is a file or not an id. */
    private Optional<ChunkId> root() {
        return Files.exists(manifestPath) ? Optional.empty() : ChunkId.parse(manifestPath.toString());
    }

    private List<Manifest> manifests(Optional<ChunkId> root, List<ServerUrl> servers, Http http)
            throws IOException, InterruptedException {
        if (root.isEmpty()) {
            return ManifestReader.read(Files.newInputStream(manifestPath));
        }
        return List.of(new ObjectTree(http, servers, transfer.retryTimeout()).manifest(root.get()));
    }

    private Map<Path, Manifest> targets(List<Manifest> files) throws IOException {
        if (files.isEmpty()) {
            throw MALFORMED.because("the manifest names no file");
        }
        Map<Path, Manifest> targets = new LinkedHashMap<>();
        if (files.size() == 1 && out != null && !Files.isDirectory(out)) {
            targets.put(out, files.get(0));
            return targets;
        }
        for (Manifest file : files) {
            Path name = name(file);
            targets.put(out == null ? name : out.resolve(name), file);
        }
        if (out != null) {
            Files.createDirectories(out);
        }
        return targets;
    }

    private static Path name(Manifest file) {
        try {
            return FileName.of(file.name());
        } catch (ProblemException e) {
            throw new CommandFailure(ExitCode.FAILED, e.detail() + "; choose a name with --out");
        }
    }

    private void get(Manifest manifest, Path target, Http http, Report report)
            throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS) && !force) {
            if (!isSame(manifest, target)) {
                throw new FileAlreadyExistsException(target.toString());
            }
            report.addResult(result(manifest, target, manifest.length(), 0, startNanos),
                    target + ": already downloaded", ExitCode.DONE);
            return;
        }
        Path folder = target.toAbsolutePath().getParent();
        if (!Files.isDirectory(folder)) {
            throw new CommandFailure(ExitCode.FAILED, "there is no folder " + folder);
        }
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
                    target + ": " + Progress.bytes(bytes) + " in "
                    + manifest.count() + " chunks from " + manifest.endpoints().size() + " servers in "
                    + Progress.duration(Duration.ofNanos(System.nanoTime() - startNanos)), ExitCode.DONE);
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
