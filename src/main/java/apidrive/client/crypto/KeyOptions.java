package apidrive.client.crypto;

import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Prompt;
import apidrive.client.login.Login;
import apidrive.client.login.ServerOptions;
import apidrive.client.login.SessionOptions;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of the subcommands of {@code encryption}, and the steps that several of them take. */
final class KeyOptions extends ServerOptions {
    private static final int MIN_PASSWORD_LENGTH = 12;  // the server can try passwords without any limit

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--password-file", paramLabel = "FILE", description = "File whose first line is your encryption "
            + "password, if the command needs it; - reads it from standard input. Default: ask.")
    private String passwordFile;

    @Mixin
    private SessionOptions session;

    private ServerKeys keys;
    private AccountKey own;

    KeyRoutes routes() {
        return new KeyRoutes(authenticated());
    }

    /** Changes keys on the server, which needs the password with which the user logs in. */
    void change(SessionOptions.Action action) throws InterruptedException {
        session.run(authenticated(), action);
    }

    Keyring keyring() {
        return new Keyring(server());
    }

    ServerKeys keys() throws InterruptedException {
        if (keys == null) {
            keys = routes().keys().requireUnlimited();
        }
        return keys;
    }

    /** Opens the key pair of the account with the password. */
    AccountKey unlockAccountKey() throws InterruptedException {
        if (own == null) {
            own = keys().requireKeyPair()
                    .openByPassword(Prompt.secret("Encryption password", "--password-file", passwordFile));
        }
        return own;
    }

    String firstPassword() {
        return newPassword("--password-file", passwordFile);
    }

    /** Reads a new password from the file, or asks twice if that is null. */
    static String newPassword(String option, String file) {
        String password = Prompt.secret("New encryption password", option, file);
        if (password.length() < MIN_PASSWORD_LENGTH) {
            throw new CommandFailure(ExitCode.FAILED, "an encryption password needs at least " + MIN_PASSWORD_LENGTH
                    + " characters");
        }
        if (file == null && !password.equals(Prompt.secret("Repeat the password", option, null))) {
            throw new CommandFailure(ExitCode.FAILED, "the two passwords differ");
        }
        return password;
    }

    /** Returns the name in {@code drive:@NAME/}, or that of the account for {@code drive:/}. */
    String spaceName(String text) throws InterruptedException {
        if (!text.matches("drive:(@[a-z0-9][a-z0-9._@ -]*)?/?")) {
            throw new CommandFailure(ExitCode.USAGE, "name a whole space: drive:/ is your own, drive:@NAME/ that of a "
                    + "group");
        }
        if (text.contains("@")) {
            return text.replaceAll("^drive:@|/", "");
        }
        Optional<Login> login = Login.at(server()).filter(_ -> givenToken().isEmpty());
        return login.isPresent() ? login.get().account() : keys().account();
    }

    ServerKeys.Space encryptedSpace(String text) throws InterruptedException {
        return keys().space(spaceName(text)).orElseThrow(() ->
                new CommandFailure(ExitCode.FAILED, text + " is not one of your encrypted spaces"));
    }

    /** Opens the key of a space if the account made the envelope itself, and so has accepted the key. */
    SpaceKey acceptedKey(ServerKeys.Space space) throws IOException, InterruptedException {
        SpaceKey key = receivedKey(space);
        if (!Arrays.equals(AccountKey.sender(space.envelope().orElseThrow()), unlockAccountKey().publicKey())) {
            throw new CommandFailure(ExitCode.FAILED, space.sender() + " gave you the key of drive:@" + space.name()
                    + "/; ask " + space.sender() + " for their fingerprint, then run apidrive encryption accept "
                    + "drive:@" + space.name() + "/ FINGERPRINT");
        }
        return key;
    }

    /** Opens the key of a space, whichever account sent it. */
    SpaceKey receivedKey(ServerKeys.Space space) throws IOException, InterruptedException {
        keyring().check(space.name(), Optional.of(space.keyId()));
        byte[] envelope = space.envelope().orElseThrow(() -> new CommandFailure(ExitCode.FAILED, "you do not have the "
                + "key of drive:@" + space.name() + "/ yet; ask a member to run apidrive encryption give"));
        return unlockAccountKey().unwrap(space.name(), envelope).filter(key -> key.id().equals(space.keyId()))
                .orElseThrow(() -> new CommandFailure(ExitCode.FAILED, "your key of drive:@" + space.name()
                + "/ is damaged; ask a member to give it to you again"));
    }

    void print(String text) {
        spec.commandLine().getOut().println(text);
    }

    void printError(String text) {
        spec.commandLine().getErr().println("apidrive: " + text);
    }
}
