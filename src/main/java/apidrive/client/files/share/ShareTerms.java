package apidrive.client.files.share;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Prompt;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.common.wire.Lifetime;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that say what a share allows, and for how long. */
final class ShareTerms {
    private static final String NEVER = "never";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--rights", paramLabel = "RIGHT", split = ",", description = "Any of see, read, add, change and "
            + "delete. With add alone, others can put files into a folder, but not see what is in it.")
    private List<String> rights;

    @Option(names = "--ends", paramLabel = "TIME", description = "When the share ends: after a duration such as 7d "
            + "or 12h, at a time such as 2030-01-31T18:00Z, or never.")
    private String ends;

    @Option(names = "--password", description = "Ask for a password that protects the link.")
    private boolean asksForPassword;

    @Option(names = "--password-file", paramLabel = "FILE", description = "File whose first line is the password of "
            + "the link; - reads it from standard input.")
    private String passwordFile;

    @Option(names = "--max-downloads", paramLabel = "N", description = "End the link after this many downloads.")
    private Integer maxDownloads;

    boolean areOnlyForLinks() {
        return hasPassword() || maxDownloads != null;
    }

    boolean hasPassword() {
        return asksForPassword || passwordFile != null;
    }

    /** Returns a request with the members for the options that are given. Asks no question. */
    Document withoutPassword() {
        Document request = new Document();
        if (rights != null) {
            request.with("Rights", rights);
        }
        if (ends != null) {
            request.with("EndsAt", ends.equals(NEVER) ? null : end().toString());
        }
        return maxDownloads == null ? request : request.with("MaxDownloads", maxDownloads);
    }

    /** Asks for the password or reads it, if an option says so, and adds it to the request. */
    void addPassword(Document request) {
        if (hasPassword()) {
            String password = Prompt.password(passwordFile);
            if (password.isBlank()) {
                throw new CommandFailure(ExitCode.FAILED, "the password is empty, so nothing was saved");
            }
            request.with("Password", password);
        }
    }

    private Instant end() {
        try {
            return ends.contains(":") ? OffsetDateTime.parse(ends).toInstant()
                    : Instant.now().plus(Lifetime.parse(ends)).truncatedTo(ChronoUnit.SECONDS);
        } catch (DateTimeParseException | ProblemException _) {
            throw new ParameterException(spec.commandLine(), "--ends needs a duration such as 7d or 12h, a time such "
                    + "as 2030-01-31T18:00Z, or never");
        }
    }
}
