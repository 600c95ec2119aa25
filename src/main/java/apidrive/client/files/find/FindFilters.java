package apidrive.client.files.find;

import java.math.BigDecimal;
import java.time.ZonedDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Moment;
import apidrive.client.files.DriveFiles;
import apidrive.client.files.DriveOptions;
import apidrive.client.files.DrivePath;
import apidrive.client.http.Http;
import picocli.CommandLine.Option;

/** The options of {@code find} that select files by other things than words. */
final class FindFilters {
    private static final Pattern SIZE = Pattern.compile("(\\d+(?:\\.\\d+)?) ?([KMGT]?)B?");
    private static final List<String> PREFIXES = List.of("", "K", "M", "G", "T");
    private static final int UNIT_FACTOR = 1_000;  // as in the sizes that commands print

    @Option(names = "--folder", paramLabel = "PATH", description = "Only below this folder, such as drive:/photos.")
    private DrivePath folder;

    @Option(names = "--type", paramLabel = "TYPE", description = "folder, document, spreadsheet, presentation, pdf, "
            + "picture, video, audio, archive or text.")
    private String type;

    @Option(names = "--since", paramLabel = "TIME", description = "Changed since a date or time, such as 2026-12-27, "
            + "or within a duration, such as 2h or 7d.")
    private String since;

    @Option(names = "--until", paramLabel = "TIME", description = "Changed before this time. A date means its start.")
    private String until;

    @Option(names = "--min-size", paramLabel = "SIZE", description = "At least this size, such as 500kB or 1.5GB.")
    private String minSize;

    @Option(names = "--max-size", paramLabel = "SIZE", description = "At most this size.")
    private String maxSize;

    @Option(names = "--by", paramLabel = "ACCOUNT", description = "Last written by this account.")
    private String writer;

    /** Returns the query parameters for the options that were given. Throws {@link CommandFailure}. */
    Map<String, String> parameters(DriveOptions drive) throws InterruptedException {
        Map<String, String> parameters = new LinkedHashMap<>();
        parameters.put("type", type);
        parameters.put("since", since == null ? null : time(since));
        parameters.put("until", until == null ? null : time(until));
        parameters.put("minSize", minSize == null ? null : bytes(minSize));
        parameters.put("maxSize", maxSize == null ? null : bytes(maxSize));
        parameters.put("by", writer);
        parameters.put("folder", folder == null ? null : folderOn(drive));
        parameters.values().removeIf(Objects::isNull);
        return parameters;
    }

    /** Refuses an encrypted space before the server learns the words or the name of the folder. */
    private String folderOn(DriveOptions drive) throws InterruptedException {
        try (Http http = drive.http()) {
            DriveFiles files = drive.files(http);
            if (files.key(folder).isPresent()) {
                throw new CommandFailure(ExitCode.FAILED, "the server cannot search an encrypted space; use ls -r");
            }
            files.require(folder.asFolder());
            return files.space(folder) + "/" + folder.asFolder().path();
        }
    }

    private static String time(String text) {
        return Moment.parse(text, ZonedDateTime.now()).orElseThrow(() -> new CommandFailure(ExitCode.USAGE,
                "'" + text + "' is not a time such as 2026-12-27, '2026-12-27 14:00' or 7d")).toString();
    }

    private static String bytes(String text) {
        Matcher size = SIZE.matcher(text.toUpperCase(Locale.ROOT));
        if (!size.matches()) {
            throw new CommandFailure(ExitCode.USAGE, "'" + text + "' is not a size such as 500kB or 1.5GB");
        }
        BigDecimal unit = BigDecimal.valueOf(UNIT_FACTOR).pow(PREFIXES.indexOf(size.group(2)));
        return new BigDecimal(size.group(1)).multiply(unit).toBigInteger().toString();
    }
}
