package apidrive.drive;

import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.common.batch.Bulkhead;
import apidrive.directory.Directory;
import apidrive.directory.FilePath;
import apidrive.directory.FileVersion;
import apidrive.directory.Listing;
import apidrive.directory.Precondition;
import apidrive.directory.Trash;
import apidrive.directory.WrittenVersion;
import apidrive.directory.right.Caller;
import apidrive.drive.upload.Destination;
import apidrive.object.read.ObjectReader;
import apidrive.object.read.OpenObject;
import apidrive.object.write.ObjectPinner;
import apidrive.object.write.ObjectWriter;
import apidrive.piece.PieceReader;

/** The layers below a {@link Drive}, which all callers share. {@code downloadLimit} limits concurrent downloads. */
public record Services(Directory directory, Listing listing, Trash trash, ReplicatedChunks chunks, ObjectWriter writer,
        ObjectPinner pinner, ObjectReader reader, PieceReader pieces, Bulkhead downloadLimit) {
    Destination<WrittenVersion> file(FilePath path, Caller caller, Precondition condition) {
        return new Destination<>(path.space(), () -> directory.requirePut(path, caller, condition),
                draft -> directory.put(path, caller, condition, draft));
    }

    OpenObject open(FileVersion version) {
        return version.encrypted()
                .map(content -> reader.open(version.object(), content.encoding(), pieces.of(version.content())))
                .orElseGet(() -> reader.open(version.object()));
    }
}
