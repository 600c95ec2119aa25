package apidrive.client;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.client.http.ServerUrl;
import apidrive.client.login.ServerOptions;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code join}: makes a server join a network. */
@Command(name = "join", description = "Makes a server join the network of other servers.")
final class JoinCommand extends Subcommand {
    private static final Duration TIMEOUT = Duration.ofMinutes(6);  // the server may wait for each of up to 16 URLs

    @Parameters(paramLabel = "URL", arity = "1..16",
            description = "Servers of the network; one that answers is enough.")
    private List<ServerUrl> urls;

    @Mixin
    private ServerOptions server;

    @Option(names = "--json", description = "Print the answer as JSON.")
    private boolean isJson;

    @Override
    public Integer call() throws InterruptedException {
        Document answer = server.admin("POST", "network/join",
                new Document().with("Urls", urls.stream().map(ServerUrl::toString).toList()), TIMEOUT);
        List<Document> servers = answer.documents("Servers");
        long joined = servers.stream().filter(one -> one.get("Id").isPresent()).count();
        PrintWriter out = out();
        if (isJson) {
            out.println(Format.toJson(answer));
        } else {
            servers.forEach(one ->
                    out.println(Table.value(one, "Url") + one.text("Id").map(id -> " joined, server "
                    + Table.printable(id)).orElse(" not joined: " + Table.value(one, "Failure"))));
        }
        if (joined == urls.size()) {
            return ExitCode.DONE;
        }
        return joined > 0 ? ExitCode.INCOMPLETE : ExitCode.FAILED;
    }
}
