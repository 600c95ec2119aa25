package apidrive.client.storage;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.login.SessionOptions;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code storage policy}: chooses where a space stores its files. */
@Command(name = "policy", footerHeading = "%nExamples:%n", description = {
    "Chooses where your files are stored, and how many losses they survive.",
    "The server then moves them in the background. They stay readable meanwhile."}, footer = {
    "  apidrive storage policy members --copies 2",
    "  apidrive storage policy servers --pieces 4+2 --min-age 7d",
    "  apidrive storage policy servers --copies 3"})
final class PolicyCommand extends Subcommand {
    private static final Pattern PIECES = Pattern.compile("(\\d{1,3})\\+(\\d{1,3})");

    @Parameters(paramLabel = "LOCATION", description = "servers, members (your computers), clouds, external "
            + "(members and clouds), or object_store (that of the drive; it takes no options).")
    private String location;

    @Option(names = "--copies", paramLabel = "N", description = "Store N whole copies, 1 to 8.")
    private Integer copies;

    @Option(names = "--pieces", paramLabel = "DATA+PARITY", description = "Use erasure coding, which needs DATA + "
            + "PARITY stores and survives the loss of PARITY of them. Default without --copies: 4+2.")
    private String pieces;

    @Option(names = "--min-bytes", paramLabel = "N", description = "Store smaller files as copies instead of pieces. "
            + "Default: 1048576.")
    private Long minBytes;

    @Option(names = "--min-age", paramLabel = "DURATION",
            description = "Move only files that are older than this, such "
            + "as 1h or 7d. Default: 1d for pieces on servers, otherwise 0.")
    private String minAge;

    @Mixin
    private SpaceOptions options;

    @Mixin
    private SessionOptions session;

    @Override
    public Integer call() throws InterruptedException {
        Document policy = layout().with("Location", location).with("MinBytes", minBytes).with("MinAge", minAge);
        session.runForStores(options.authenticated(),
                query -> StatusText.printSpace(query.send("PUT", options.spaceUrl("/policy"), policy), out()));
        return ExitCode.DONE;
    }

    private Document layout() {
        if (pieces == null) {
            return new Document().with("Copies", copies);
        }
        if (copies != null) {
            throw new ParameterException(spec.commandLine(), "use either --copies or --pieces");
        }
        Matcher numbers = PIECES.matcher(pieces);
        if (!numbers.matches()) {
            throw new ParameterException(spec.commandLine(), "--pieces needs two numbers, such as 4+2");
        }
        return new Document().with("DataPieces", Integer.parseInt(numbers.group(1)))
                .with("ParityPieces", Integer.parseInt(numbers.group(2)));
    }
}
