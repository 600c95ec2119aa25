package apidrive.client.crypto;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * The subcommands of {@code encryption} that pass the key of a group's space on. Public keys come from the server, so
 * both people must type the other's fingerprint.
 */
final class MemberCommands {
    private MemberCommands() {
    }

    @Command(name = "status", description = "Lists your encrypted spaces, and which members have their keys.")
    static final class Status extends KeyCommand {
        @Override
        void run() throws IOException, InterruptedException {
            if (options.keys().spaces().isEmpty()) {
                options.print("None of your spaces is encrypted.");
            }
            for (ServerKeys.Space space : options.keys().spaces()) {
                boolean isUnlocked = options.keyring().key(space.name()).isPresent();
                options.print("drive:@" + space.name() + "/ is " + (isUnlocked ? "unlocked" : "locked"));
                for (KeyRoutes.Member member : options.routes().members(space.name())) {
                    String lack = member.publicKey().isPresent() ? "needs the key, or has yet to accept it"
                            : "has no encryption password";
                    options.print("  " + member.name() + " " + (member.hasKey() ? "has the key" : lack));
                }
            }
        }
    }

    @Command(name = "fingerprint", description = {"Prints the fingerprint of your public key.",
        "It is no secret. Tell it to other members in person or by phone, not through the server."})
    static final class Fingerprint extends KeyCommand {
        @Override
        void run() throws InterruptedException {
            options.print(AccountKey.fingerprint(options.unlockAccountKey().publicKey()));
        }
    }

    @Command(name = "give", description = "Gives the key of a group's space to a member. You cannot take it back.")
    static final class Give extends KeyCommand {
        @Parameters(index = "0", paramLabel = "SPACE", description = "The space, such as drive:@team/.")
        private String path;

        @Parameters(index = "1", paramLabel = "MEMBER", description = "The name of the member's account.")
        private String name;

        @Parameters(index = "2..*", arity = "1..*", paramLabel = "FINGERPRINT", hideParamSyntax = true,
                description = "The fingerprint that the member told you.")
        private List<String> fingerprint;

        @Override
        void run() throws IOException, InterruptedException {
            ServerKeys.Space space = options.encryptedSpace(path);
            byte[] publicKey = options.routes().members(space.name()).stream()
                    .filter(member -> member.name().equals(name)).findFirst()
                    .orElseThrow(() -> new CommandFailure(ExitCode.FAILED, name + " is not a member of the group"))
                    .publicKey().orElseThrow(() -> new CommandFailure(ExitCode.FAILED,
                            name + " must choose an encryption password first"));
            requireFingerprint(fingerprint, publicKey, name);
            AccountKey own = options.unlockAccountKey();
            SpaceKey key = options.acceptedKey(space);
            options.change(session -> new KeyRoutes(session).give(space.name(), key, own, name, publicKey));
            options.print("To accept the key, " + name + " needs your fingerprint:\n"
                    + AccountKey.fingerprint(own.publicKey()));
        }
    }

    @Command(name = "accept", description = "Accepts the key that a member gave you, and unlocks the space.")
    static final class Accept extends KeyCommand {
        @Parameters(index = "0", paramLabel = "SPACE", description = "The space, such as drive:@team/.")
        private String path;

        @Parameters(index = "1..*", arity = "1..*", paramLabel = "FINGERPRINT", hideParamSyntax = true,
                description = "The fingerprint that the member told you.")
        private List<String> fingerprint;

        @Override
        void run() throws IOException, InterruptedException {
            ServerKeys.Space space = options.encryptedSpace(path);
            SpaceKey key = options.receivedKey(space);
            byte[] sender = AccountKey.sender(space.envelope().orElseThrow());
            AccountKey own = options.unlockAccountKey();
            if (!Arrays.equals(sender, own.publicKey())) {  // otherwise another device has accepted it
                requireFingerprint(fingerprint, sender, space.sender());
                options.change(session -> new KeyRoutes(session)
                        .give(space.name(), key, own, options.keys().account(), own.publicKey()));
            }
            options.keyring().store(space.name(), key);
            options.print("drive:@" + space.name() + "/ is unlocked.");
        }
    }

    private static void requireFingerprint(List<String> typed, byte[] publicKey, String name) {
        String expected = AccountKey.fingerprint(publicKey).replace(" ", "");
        if (!String.join("", typed).replace(" ", "").equalsIgnoreCase(expected)) {
            throw new CommandFailure(ExitCode.FAILED, "the server has a key with another fingerprint for " + name
                    + ". Check what you typed; if it is right, do not trust this server");
        }
    }
}
