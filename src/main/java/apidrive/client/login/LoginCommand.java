package apidrive.client.login;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Prompt;
import apidrive.client.cli.Subcommand;
import apidrive.client.crypto.Keyring;
import apidrive.client.files.DrivePath;
import apidrive.client.http.DriveNodes;
import apidrive.client.http.Http;
import apidrive.client.http.NodeQuery;
import apidrive.client.http.ServerUrl;
import apidrive.client.http.Tokens;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code login}: exchanges a password, or the consent in a browser, for a token, and saves the token. */
@Command(name = "login", footerHeading = "%nExamples:%n", description = {
    "Logs in to a server, so that other commands need no --server.",
    "Saves a token for this computer, but not your password. Replaces an earlier login."}, footer = {
    "  apidrive login https://drive.example.org",
    "  apidrive login https://drive.example.org --user ada --password-file -",
    "  apidrive login https://drive.example.org --folder drive:/backups/ --access add"})
public final class LoginCommand extends Subcommand {
    @Parameters(paramLabel = "URL", description = "The server, such as https://drive.example.org.")
    private ServerUrl server;

    @Option(names = "--user", paramLabel = "NAME", description = "The name of your account. Default: ask for it.")
    private String user;

    @Option(names = "--password-file", paramLabel = "FILE", description = "File whose first line is your password; - "
            + "reads it from standard input. Default: ask for it.")
    private String passwordFile;

    @Option(names = "--code", paramLabel = "CODE", description = "The code from your authenticator app, or a recovery "
            + "code. Default: ask for it, if your account has a second factor.")
    private String code;

    @Option(names = "--browser", description = "Signs in through a link that you open in a browser. Default if the "
            + "server has single sign-on, and you give neither --user nor --password-file.")
    private boolean wantsBrowser;

    @Option(names = "--folder", paramLabel = "PATH", description = "Limits the token to a folder that exists, such as "
            + "drive:/backups/ or drive:@team/.")
    private String folder;

    @Option(names = "--access", paramLabel = "LEVEL", description = "Limits the token: read; or add, which also adds "
            + "files, but never overwrites, renames or deletes. Default: all.")
    private String access;

    private DriveNodes nodes;

    @Override
    public Integer call() throws InterruptedException {
        Optional<Login> earlier = Login.read();
        if (server.isInsecure()) {
            warn(server + " does not use https: others on the network can read your password, token and files");
        }
        nodes = Login.nodes(server, err());
        NodeQuery anonymous = new NodeQuery(server, Tokens.NONE).via(nodes);
        boolean usesBrowser = wantsBrowser
                || user == null && passwordFile == null && BrowserSignIn.offer(anonymous, "Oidc").isPresent();
        boolean needsName = !usesBrowser || new Keyring(server).knowsAnySpace();
        String name = (user != null ? user : needsName ? Prompt.name() : "").strip().toLowerCase(Locale.ROOT);
        if (!namesAccount(name) && new Keyring(server).knowsAnySpace()) {
            throw new CommandFailure(ExitCode.USAGE, "you have encrypted spaces on " + server + ", so log in with the "
                    + "name of your account instead of your e-mail address");
        }
        Document request = tokenRequest(name);
        String jwt = usesBrowser ? BrowserSignIn.open(anonymous, err())
                : new SignIn(anonymous, name, Prompt.password(passwordFile)).open(code, "--code");
        try {
            save(createToken(jwt, name, request));
        } finally {
            revoke(server, jwt, "the session that created the token");
        }
        if (earlier.isPresent()) {
            revoke(earlier.get().server(), earlier.get().token(), "the earlier token of " + earlier.get());
        }
        try (Http http = new Http(DriveNodes.MAX_WAIT, Tokens.ofLogin(), Optional.of(nodes))) {
            http.learnNodes();
        }
        return ExitCode.DONE;
    }

    private Document tokenRequest(String name) {
        Document request = new Document().with("Kind", "token").with("Name", BrowserSignIn.programName())
                .with("Access", access);
        if (folder == null) {
            return request;
        }
        DrivePath path;
        try {
            path = DrivePath.parse(folder);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitCode.USAGE, e.getMessage());
        }
        if (!path.path().isEmpty() && new Keyring(server).knows(path.space().orElse(name))) {
            throw new CommandFailure(ExitCode.USAGE, "the names in an encrypted space are secret, so --folder must "
                    + "name the whole space");
        }
        return request.with("Space", path.space().orElse(null)).with("Path", path.path());
    }

    /** Refuses a token for another account: {@code drive:/} would then be a space that may not be encrypted. */
    private Login createToken(String jwt, String name, Document request) throws InterruptedException {
        Document token = new NodeQuery(server, jwt).via(nodes)
                .send("POST", server.api("account/credentials"), request);
        Login login = new Login(server, member(token, "User", text -> TokenFile.isValid(text.replace(" ", ""))),
                member(token, "Secret", TokenFile::isValid));
        if (namesAccount(name) && !login.account().equals(name)) {
            revoke(server, login.token(), "the new token");
            throw new CommandFailure(ExitCode.FAILED, server + " answered with another account than " + name
                    + ", so the login is not saved");
        }
        return login;
    }

    /** False for the empty name of a sign-in through a browser, and for an address that is not known as a name. */
    private boolean namesAccount(String name) {
        return !name.isEmpty() && (!name.contains("@") || new Keyring(server).knows(name)
                || Login.at(server).filter(login -> login.account().equals(name)).isPresent());
    }

    private void save(Login login) throws InterruptedException {
        try {
            login.save();
        } catch (IOException e) {
            revoke(server, login.token(), "the new token");
            throw new CommandFailure(ExitCode.FAILED, "the login cannot be saved: " + e);
        }
        out().println("Logged in as " + login + (folder == null ? ". drive:/ is your private space."
                : ". Only " + folder + " is open to this computer."));
    }

    private void revoke(ServerUrl issuer, String token, String description) throws InterruptedException {
        try {
            new NodeQuery(issuer, token).via(issuer.equals(server) ? nodes : Login.nodes(issuer, err())).revokeToken();
        } catch (CommandFailure e) {
            warn(description + " is still valid; remove it on your account page (" + e.getMessage() + ")");
        }
    }

    private String member(Document answer, String name, Predicate<String> isValid) {
        return answer.text(name).filter(isValid).orElseThrow(() ->
                new CommandFailure(ExitCode.FAILED, server + ": its answer has no usable " + name));
    }

    private void warn(String text) {
        err().println("warning: " + text);
    }
}
