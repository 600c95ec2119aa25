package apidrive.drive;

import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.common.gate.Admission;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.owner.StagedObjects;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.content.InlineUsageJob;
import apidrive.directory.files.listing.Listing;
import apidrive.directory.files.log.Activity;
import apidrive.directory.files.log.AdministratorReads;
import apidrive.directory.files.log.ReadLog;
import apidrive.directory.files.rewind.Rewinds;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.version.FileVersion;
import apidrive.object.owner.AccessCheckJob;
import apidrive.object.owner.OwnerLimits;
import apidrive.object.read.ObjectReader;
import apidrive.object.read.OpenObject;
import apidrive.object.write.ObjectPinner;
import apidrive.object.write.ObjectWriter;
import apidrive.piece.PieceReader;
import apidrive.piece.large.DirectUploads;

/** The layers below a {@link Drive}, which all callers share. */
public record Services(Directory directory, Listing listing, Trash trash, ReplicatedChunks chunks, ObjectWriter writer,
        ObjectPinner pinner, ObjectReader reader, PieceReader pieces, DirectUploads direct, StagedObjects staged,
        OwnerLimits owners, AccessCheckJob accessChecks, AdministratorReads administratorReads, ReadLog reads,
        Activity activity, Rewinds rewinds, InlineUsageJob inline) {
    /**
     * Opens the version at this path for a caller, whose request ends with its right. Every protocol reads private
     * files through this method. A read is logged when it asks for bytes, so HEAD and status 304 are none.
     */
    OpenObject open(FilePath path, FileVersion version, Caller caller, Admission request) {
        accessChecks.watchRead(request, () -> listing.requireStillReadable(path, caller));
        return openWithoutCaller(path.space(), version).withListener(() -> {
            administratorReads.log(path, version, caller);
            reads.add(path, version.file(), caller);
        });
    }

    /** Opens a version for a job. Checks no rights. */
    OpenObject openWithoutCaller(String space, FileVersion version) {
        return version.encrypted()
                .map(content -> reader.open(version.object(), content.encoding(), pieces.of(space, version)))
                .orElseGet(() -> reader.open(version.object()));
    }
}
