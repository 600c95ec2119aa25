package apidrive.client.cli;

import java.util.Optional;

import apidrive.client.files.DrivePath;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Checks the arguments of a command that knows no paths on the drive. Without this check, the command would take
 * {@code drive:/a} for a local file, and work on its other arguments.
 */
public final class LocalArguments {
    private LocalArguments() {
    }

    /** Throws {@link ParameterException} with this advice if any parameter or option is a path on the drive. */
    public static void require(CommandSpec command, String advice) {
        Optional<String> path = command.args().stream().filter(argument -> !isServer(argument))
                .flatMap(argument -> argument.originalStringValues().stream()).filter(DrivePath::isOnDrive)
                .findFirst();
        if (path.isPresent()) {
            throw new ParameterException(command.commandLine(),
                    command.name() + " takes no path on the drive, such as '" + path.get() + "'; " + advice);
        }
    }

    /** In {@code --server drive:8080}, "drive" is a host; a path is no valid URL there anyway. */
    private static boolean isServer(ArgSpec argument) {
        return argument instanceof OptionSpec option && option.longestName().equals("--server");
    }
}
