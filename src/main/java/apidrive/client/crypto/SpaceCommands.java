package apidrive.client.crypto;

import java.io.IOException;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code encryption} that start and stop it in a space, and that lock and unlock spaces. */
final class SpaceCommands {
    private SpaceCommands() {
    }

    @Command(name = "start", description = {"Makes an empty space encrypted, and unlocks it.",
        "Links, shares, search, WebDAV and S3 do not work in an encrypted space."})
    static final class Start extends KeyCommand {
        @Parameters(paramLabel = "SPACE", description = SPACE)
        private String path;

        @Override
        void run() throws IOException, InterruptedException {
            String space = options.spaceName(path);
            SpaceKey key = SpaceKey.random();
            AccountKey own = options.unlockAccountKey();
            options.change(session -> new KeyRoutes(session).start(space, key, own));
            options.keyring().store(space, key);
            options.print("drive:@" + space + "/ is encrypted, and unlocked on this computer.\nWithout your "
                    + "encryption password or your recovery key, you cannot get its files back.");
        }
    }

    @Command(name = "unlock", description = {"Stores the keys of your encrypted spaces on this computer.",
        "They stay in your settings folder until you run lock or logout."})
    static final class Unlock extends KeyCommand {
        @Override
        void run() throws IOException, InterruptedException {
            options.unlockAccountKey();
            boolean isComplete = true;
            for (ServerKeys.Space space : options.keys().spaces()) {
                try {
                    options.keyring().store(space.name(), options.acceptedKey(space));
                    options.print("drive:@" + space.name() + "/ is unlocked.");
                } catch (CommandFailure e) {
                    options.printError(e.getMessage());
                    isComplete = false;
                }
            }
            if (options.keys().spaces().isEmpty()) {
                throw new CommandFailure(ExitCode.FAILED, "none of your spaces is encrypted");
            }
            if (!isComplete) {
                throw new CommandFailure(ExitCode.FAILED, "not all spaces are unlocked");
            }
        }
    }

    @Command(name = "lock",
        description = "Deletes the keys of all encrypted spaces from this computer.")
    static final class Lock extends Subcommand {
        @Override
        public Integer call() throws IOException {
            Keyring.lockAll();
            out().println("All encrypted spaces are locked on this computer.");
            return ExitCode.DONE;
        }
    }

    @Command(name = "stop", description = "Makes an empty encrypted space an ordinary one again.")
    static final class Stop extends KeyCommand {
        @Parameters(paramLabel = "SPACE", description = SPACE)
        private String path;

        @Override
        void run() throws IOException, InterruptedException {
            String space = options.encryptedSpace(path).name();
            options.change(session -> new KeyRoutes(session).stop(space));
            options.keyring().forget(space);
            options.print("drive:@" + space + "/ is no longer encrypted. The server can read what you store there.");
        }
    }

    @Command(name = "forget", description = {"Lets this computer forget that a space was encrypted.",
        "Use it only if you know that a member stopped the encryption, or started it anew."})
    static final class Forget extends KeyCommand {
        @Parameters(paramLabel = "SPACE", description = SPACE)
        private String path;

        @Override
        void run() throws IOException, InterruptedException {
            String space = options.spaceName(path);
            options.keyring().forget(space);
            options.print("This computer has forgotten the key of drive:@" + space + "/; uploads may now be "
                    + "unencrypted.");
        }
    }
}
