package apidrive.legacy.cloudstrype.files;

import java.util.function.Supplier;

import apidrive.directory.features.share.Shares;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.protocols.legacy.Annotations;
import apidrive.directory.protocols.legacy.Catalog;
import apidrive.drive.Drive;
import apidrive.http.Drives;
import apidrive.http.auth.Authenticator;
import apidrive.http.download.ObjectResponder;
import apidrive.legacy.cloudstrype.Call;
import apidrive.piece.PieceMover;
import apidrive.piece.SpaceStorage;

/** The objects that the routes for files call. */
public record FilesParts(Drives drives, Catalog catalog, Annotations annotations, Shares shares, Spaces spaces,
        Accounts accounts, Supplier<NetworkSlots> slots, SpaceStorage storage, PieceMover mover,
        ObjectResponder responder, Authenticator authenticator) {
    Drive drive(Call call) {
        return drives.of(call.caller(), call.request());
    }
}
