package apidrive.client.files.share;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import apidrive.client.files.DriveOptions;
import apidrive.client.http.NodeQuery;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code unshare}: removes shares. */
@Command(name = "unshare",
    description = "Removes shares and links, and closes public buckets. The files stay as they are.")
public final class UnshareCommand implements Callable<Integer> {
    @Parameters(paramLabel = "ID", arity = "1..*", description = "The ids that apidrive shares prints.")
    private List<String> ids;

    @Mixin
    private DriveOptions drive;

    @Override
    public Integer call() throws InterruptedException {
        NodeQuery query = drive.authenticated();
        return drive.forEach(ids, id -> query.delete(drive.server().api(SharesCommand.route(id)), Map.of()));
    }
}
