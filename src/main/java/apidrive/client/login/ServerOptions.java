package apidrive.client.login;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.http.DriveNodes;
import apidrive.client.http.Http;
import apidrive.client.http.NodeQuery;
import apidrive.client.http.ServerUrl;
import apidrive.client.http.Tokens;
import apidrive.common.wire.Document;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that say which server a command calls, and with which token. Both default to the login. */
public class ServerOptions {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Option(names = "--server", paramLabel = "URL", description = "The server, such as https://drive.example.org. "
            + "Default: the server of your login.")
    private ServerUrl server;

    @Option(names = "--token-file", paramLabel = "FILE", description = "File with a token to use instead of your "
            + "login; - reads it from standard input.")
    private String tokenFile;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    private String token;
    private DriveNodes nodes;

    public ServerUrl server() {
        if (server == null) {
            server = Login.defaultServer();
        }
        return server;
    }

    /** The token from {@code --token-file}. It is cached, because standard input can be read only once. */
    public Optional<String> givenToken() {
        if (token == null && tokenFile != null) {
            token = TokenFile.read(tokenFile);
        }
        return Optional.ofNullable(token);
    }

    /** The full nodes that may answer in place of the server. */
    public DriveNodes nodes() {
        if (nodes == null) {
            nodes = Login.nodes(server(), command.commandLine().getErr());
        }
        return nodes;
    }

    /** Chooses how {@link #nodes} waits; call it before any request. */
    public void setPatience(DriveNodes.Patience patience) {
        nodes = Login.nodes(server(), patience);
    }

    public Tokens tokens() {
        return Tokens.forServers(List.of(server()), givenToken());
    }

    /** Throws a {@link CommandFailure} if the command has no token for its server. */
    private Tokens requiredTokens() {
        if (!hasToken()) {
            throw new CommandFailure(ExitCode.USAGE, "run apidrive login " + server() + " first, or name the file of "
                    + "a token with --token-file");
        }
        return tokens();
    }

    /** Calls the server, with a token if there is one. */
    public NodeQuery query() {
        return new NodeQuery(server(), tokens()).via(nodes());
    }

    /** Calls routes that need a token. Throws a {@link CommandFailure} if there is none. */
    public NodeQuery authenticated() {
        return new NodeQuery(server(), requiredTokens()).via(nodes());
    }

    /** Calls an admin route, which concerns the server itself, so that no other node may answer. */
    public Document admin(String method, String path, Document body, Duration timeout) throws InterruptedException {
        return new NodeQuery(server(), requiredTokens(), timeout, Optional.empty())
                .send(method, server().admin(path), body);
    }

    public Http http() {
        return http(TIMEOUT);
    }

    /** Returns a client that goes on with another node if the server fails. With a token, it asks which there are. */
    public Http http(Duration timeout) {
        Http http = new Http(timeout, tokens(), Optional.of(nodes()));
        if (hasToken()) {
            http.learnNodes();
        }
        return http;
    }

    private boolean hasToken() {
        return givenToken().isPresent() || Login.at(server()).isPresent();
    }
}
