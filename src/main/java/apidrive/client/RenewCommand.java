package apidrive.client;

import java.io.IOException;
import java.time.Instant;

import apidrive.client.chunks.LeaseRenewer;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.LocalArguments;
import apidrive.client.cli.Progress;
import apidrive.client.cli.Report;
import apidrive.client.cli.Table;
import apidrive.client.http.Http;
import apidrive.common.manifest.Manifest;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;

/** {@code renew}: extends the leases of all copies. */
@Command(name = "renew", description = "Extends the leases of the chunks of a manifest, on all their servers.")
final class RenewCommand extends ManifestCommand {
    @Override
    public Integer call() throws InterruptedException {
        LocalArguments.require(spec, "files on the drive stay until you remove them with apidrive rm");
        return runOnEachFile();
    }

    @Override
    void run(Manifest manifest, Http http, Report report) throws IOException, InterruptedException {
        LeaseRenewer renewer;
        try (Progress progress = transfer.itemProgress("renew " + manifest.name(), manifest.listedCopies())) {
            renewer = new LeaseRenewer(http, manifest, options.servers(), transfer, progress);
            renewer.run(transfer.connections(manifest.endpoints().size()));
        }
        report.addResult(document(manifest, renewer), text(manifest, renewer), exitCode(manifest, renewer));
    }

    private static int exitCode(Manifest manifest, LeaseRenewer renewer) {
        if (renewer.isIncomplete()) {
            return ExitCode.INCOMPLETE;
        }
        return renewer.chunks() < manifest.count() ? ExitCode.COPIES_MISSING : ExitCode.DONE;
    }

    private static Document document(Manifest manifest, LeaseRenewer renewer) {
        return new Document().with("File", manifest.name()).with("Chunks", manifest.count())
                .with("ChunksRenewed", renewer.chunks()).with("CopiesRenewed", renewer.copies())
                .with("ChunksRenewedElsewhere", renewer.renewedElsewhere()).with("CopiesMissing", renewer.missing())
                .with("CopiesNotReached", renewer.unreached())
                .with("ExpiresAt", renewer.earliest().map(Instant::toString).orElse(null));
    }

    private static String text(Manifest manifest, LeaseRenewer renewer) {
        String text = Table.printable(manifest.name()) + ": " + renewer.copies() + " copies of "
                + renewer.chunks() + " of "
                + manifest.count() + " chunks renewed";
        text += renewer.earliest().map(until -> ", kept at least until " + Table.time(until)).orElse("");
        if (renewer.renewedElsewhere() > 0) {
            text += "; " + renewer.renewedElsewhere() + " chunks were renewed through other servers of the network";
        }
        if (renewer.missing() > 0) {
            text += "; " + renewer.missing() + " copies are missing";
        }
        if (renewer.unreached() > 0) {
            text += "; " + renewer.unreached() + " copies are unreachable: " + renewer.lastError();
        }
        return text;
    }
}
