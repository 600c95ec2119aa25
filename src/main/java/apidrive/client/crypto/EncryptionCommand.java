package apidrive.client.crypto;

import picocli.CommandLine.Command;

/** {@code encryption}: manages encrypted spaces and their keys. */
@Command(name = "encryption", synopsisSubcommandLabel = "COMMAND", description = {
    "Encrypts a space so that its server cannot read it.",
    "Once a space is unlocked, cp, sync, ls and the other commands encrypt and decrypt its names and contents on this "
    + "computer. If you lose both your encryption password and your recovery key, your files are lost."},
    subcommands = {PasswordCommands.Setup.class, SpaceCommands.Start.class, SpaceCommands.Unlock.class,
        SpaceCommands.Lock.class, MemberCommands.Status.class, MemberCommands.Fingerprint.class,
        MemberCommands.Give.class, MemberCommands.Accept.class, PasswordCommands.Change.class,
        PasswordCommands.Recover.class, SpaceCommands.Stop.class, SpaceCommands.Forget.class,
        PasswordCommands.Reset.class},
    footerHeading = "%nExample:%n", footer = {
        "  apidrive encryption setup",
        "  apidrive encryption start drive:/"})
public final class EncryptionCommand {
}
