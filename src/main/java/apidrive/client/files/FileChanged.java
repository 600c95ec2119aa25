package apidrive.client.files;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Table;

/** A file was not replaced or deleted, because it has changed since it was listed. */
public final class FileChanged extends CommandFailure {
    public FileChanged(Object file) {
        super(ExitCode.INCOMPLETE, Table.printable(file.toString()) + " was changed meanwhile and stays as it is");
    }
}
