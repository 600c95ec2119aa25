package apidrive.client;

import java.util.Optional;

import apidrive.client.chunks.ExtraServerOptions;
import apidrive.client.http.Tokens;
import apidrive.client.login.TokenFile;
import picocli.CommandLine.Option;

/** The options of commands that read the chunks of a manifest. */
final class ReadOptions extends ExtraServerOptions {
    @Option(names = "--token-file", paramLabel = "FILE", description = "File with a token to use instead of your "
            + "login; - reads it from standard input. Only the servers of --server get it.")
    private String tokenFile;

    Tokens tokens() {
        return tokenFile == null ? Tokens.ofLogin()
                : Tokens.forServers(serversOrDefault(), Optional.of(TokenFile.read(tokenFile)));
    }
}
