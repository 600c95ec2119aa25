package apidrive.cluster.release;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.util.Collection;
import java.util.List;
import java.util.UUID;

import apidrive.cluster.membership.member.Packer;
import apidrive.cluster.release.DirectorySignature.Purpose;
import apidrive.common.wire.NodeId;

/**
 * A directory's signed statement that pins are released. A release is final within an epoch, so it may arrive late,
 * twice, or through any node.
 *
 * @param pins may be empty; the receiver still learns the epoch
 */
public record Release(List<UUID> pins, DirectorySignature signature) {
    /** Signs those of the pins that belong to the directory. */
    public static Release sign(DirectorySigner signer, Collection<UUID> pins) {
        List<UUID> own = pins.stream().filter(pin -> PinId.isOwnedBy(pin, signer.key().id())).toList();
        return new Release(own, DirectorySignature.sign(signer, Purpose.RELEASE, message(own)));
    }

    /** Throws FORBIDDEN unless the signature is valid, and all pins belong to the directory that signed. */
    void verify() {
        signature.verify(Purpose.RELEASE, message(pins));
        NodeId directory = signature.directory();
        if (!pins.stream().allMatch(pin -> PinId.isOwnedBy(pin, directory))) {
            throw FORBIDDEN.because("only the directory that created a pin may release it");
        }
    }

    static byte[] message(List<UUID> pins) {
        Packer out = new Packer();
        pins.forEach(pin -> out.put64(pin.getMostSignificantBits()).put64(pin.getLeastSignificantBits()));
        return out.toBytes();
    }
}
