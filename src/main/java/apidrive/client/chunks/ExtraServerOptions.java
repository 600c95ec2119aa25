package apidrive.client.chunks;

import java.util.List;

import apidrive.client.http.ServerUrl;
import apidrive.client.login.Login;
import picocli.CommandLine.Option;

/** The option that adds servers to those of a manifest. */
public class ExtraServerOptions {
    @Option(names = "--server", paramLabel = "URL", split = ",", description = "Another server to ask for chunks "
            + "that the manifest's servers lack. If any of those servers answers, its network is searched too.")
    private List<ServerUrl> servers = List.of();

    public List<ServerUrl> servers() {
        return servers;
    }

    /**
     * The servers of the option, or else the server of the login. Throws a {@link apidrive.client.cli.CommandFailure}
     * if there is none.
     */
    public List<ServerUrl> serversOrDefault() {
        return servers.isEmpty() ? List.of(Login.defaultServer()) : servers;
    }
}
