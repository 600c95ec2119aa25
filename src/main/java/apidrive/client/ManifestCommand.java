package apidrive.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import apidrive.client.chunks.TransferOptions;
import apidrive.client.cli.Report;
import apidrive.client.cli.Subcommand;
import apidrive.client.http.Http;
import apidrive.common.manifest.Manifest;
import apidrive.common.manifest.ManifestReader;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A command that does the same for each file of a manifest. A file that fails does not stop the others. */
abstract class ManifestCommand extends Subcommand {
    @Parameters(paramLabel = "FILE.apidrive", description = "The manifest.")
    private Path manifestPath;

    @Mixin
    ReadOptions options;

    @Mixin
    TransferOptions transfer;

    /** Handles one file, and adds its result to the report. */
    abstract void run(Manifest file, Http http, Report report) throws IOException, InterruptedException;

    /** Returns the exit code. */
    final int runOnEachFile() throws InterruptedException {
        Report report = new Report(transfer);
        report.attempt(manifestPath.toString(), () -> {
            List<Manifest> files = ManifestReader.read(Files.newInputStream(manifestPath));
            try (Http http = transfer.http(options.tokens())) {
                for (Manifest file : files) {
                    report.attempt(file.name(), () -> run(file, http, report));
                }
            }
        });
        return report.finish();
    }
}
