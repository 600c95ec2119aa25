package apidrive.client.crypto;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Prompt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The subcommands of {@code encryption} for the key pair of an account. */
final class PasswordCommands {
    private static final String NEW_FILE = "--new-password-file";
    private static final String NEW_FILE_HELP = "File whose first line is the new password. Default: ask.";
    private static final String CHANGED = "Your encryption password is changed. Your recovery key stays the same.";

    private PasswordCommands() {
    }

    @Command(name = "setup", description = "Chooses your encryption password, and prints your recovery key.")
    static final class Setup extends KeyCommand {
        @Override
        void run() throws InterruptedException {
            if (options.keys().hasKeyPair()) {
                throw new CommandFailure(ExitCode.FAILED, "you have an encryption password already; apidrive "
                        + "encryption password changes it");
            }
            options.print("""
                    No administrator can reset an encryption password. If you lose both the password
                    and the recovery key, your encrypted files are lost forever.
                    Do not reuse the password with which you log in: the server sees that one.
                    """);
            String password = options.firstPassword();
            options.change(session -> createKeyPair(new KeyRoutes(session), password));
        }

        private void createKeyPair(KeyRoutes routes, String password) throws InterruptedException {
            String recoveryKey = UnlockSecret.newRecoveryKey();
            AccountKey own = AccountKey.generate();
            // Printed first: the server may store the key pair although its answer is lost.
            options.print("""
                    Recovery key of %s at %s:

                        %s

                    Print it or write it down now, and keep it secret. It is not shown again.
                    """.formatted(options.keys().account(), options.server(), recoveryKey));
            routes.createKeyPair(own, password, recoveryKey);
            options.print("Your encryption password is set. Your fingerprint, which is no secret, is\n"
                    + AccountKey.fingerprint(own.publicKey()));
        }
    }

    @Command(name = "password", description = "Changes your encryption password.")
    static final class Change extends KeyCommand {
        @Option(names = NEW_FILE, paramLabel = "FILE", description = NEW_FILE_HELP)
        private String newPasswordFile;

        @Override
        void run() throws InterruptedException {
            AccountKey own = options.unlockAccountKey();
            String password = KeyOptions.newPassword(NEW_FILE, newPasswordFile);
            options.change(session -> new KeyRoutes(session).changePassword(own, password));
            options.print(CHANGED);
        }
    }

    @Command(name = "recover", description = "Sets a new encryption password with your recovery key.")
    static final class Recover extends KeyCommand {
        @Option(names = "--recovery-key-file", paramLabel = "FILE",
                description = "File whose first line is the recovery key. Default: ask.")
        private String recoveryKeyFile;

        @Option(names = NEW_FILE, paramLabel = "FILE", description = NEW_FILE_HELP)
        private String newPasswordFile;

        @Override
        void run() throws InterruptedException {
            AccountKey own = options.keys().requireKeyPair()
                    .openByRecoveryKey(Prompt.secret("Recovery key", "--recovery-key-file", recoveryKeyFile));
            String password = KeyOptions.newPassword(NEW_FILE, newPasswordFile);
            options.change(session -> new KeyRoutes(session).changePassword(own, password));
            options.print(CHANGED);
        }
    }

    @Command(name = "reset", description = {"Deletes your keys for all encrypted spaces, for good.",
        "Members must then give you the keys of their spaces again. Fails if only you have the key of a space."})
    static final class Reset extends KeyCommand {
        @Override
        void run() throws InterruptedException {
            options.change(session -> new KeyRoutes(session).deleteKeyPair());
            options.print("Your keys are deleted from the server. To begin again, run apidrive encryption setup.");
        }
    }
}
