package apidrive.directory.protocols.sync;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.OFFSET_MISMATCH;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.common.sql.Database;
import apidrive.common.wire.Digest;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.move.SharedContents;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.lookup.PathState;
import apidrive.directory.files.quota.Ledger;
import apidrive.directory.files.quota.RemainingQuota;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.files.version.WrittenVersion;
import apidrive.directory.protocols.multipart.Multipart;
import apidrive.directory.protocols.multipart.MultipartRows;
import apidrive.directory.protocols.multipart.Multiparts;
import apidrive.directory.protocols.multipart.PartRows;

/**
 * The uploads that sync apps send in parts, in the tables of {@link Multiparts}. An app names an upload and its parts
 * itself, and may name the file only at the end. Each credential has its own uploads. Methods throw UPLOAD_NOT_FOUND,
 * also if the caller may no longer write the file. Thread-safe.
 */
public record SyncUploads(Directory directory, Database database) {
    /**
     * Starts an upload; returns false if it exists. Its parts count against the space of the first of {@code files}
     * that has room for {@code length} bytes. Throws FORBIDDEN and QUOTA_EXCEEDED.
     */
    public boolean start(String name, Iterable<FilePath> files, long length, Caller caller) {
        FilePath file = firstWithRoom(files, length, caller);
        UUID id = id(name, caller);
        if (find(name, caller).isPresent()) {
            return false;
        }
        directory.run(Action.UPLOAD, top(file.space()), caller, change -> SyncUploadRows.insert(change, id, file,
                requireWritable(change.connection(), file, caller).found().space()));
        return true;
    }

    /** Returns an upload without its parts. */
    public Multipart get(String name, Caller caller) {
        return find(name, caller).orElseThrow(Multipart::notFound);
    }

    /** Like {@link #get}, but empty if there is no such upload. */
    public Optional<Multipart> find(String name, Caller caller) {
        return database.inSnapshot(connection -> find(connection, id(name, caller), caller));
    }

    /** Returns how many parts have arrived, without reading them. */
    public int countParts(Multipart upload) {
        return database.autocommit(connection -> SyncUploadRows.count(connection, upload));
    }

    /** Returns the parts in the order in which they are joined. */
    public List<NamedPart> list(Multipart upload) {
        return database.autocommit(connection -> SyncUploadRows.list(connection, upload));
    }

    /** Returns the upload with its parts in the order in which they are joined, numbered from 1. */
    public Multiparts.WithParts withParts(Multipart upload) {
        return database.inSnapshot(connection -> {
            Map<Integer, Multipart.Part> byNumber = PartRows.ofUpload(connection, upload, 0, Multipart.MAX_PARTS)
                    .stream().collect(Collectors.toMap(Multipart.Part::number, Function.identity()));
            List<NamedPart> named = SyncUploadRows.list(connection, upload);
            return new Multiparts.WithParts(upload, IntStream.range(0, named.size())
                    .mapToObj(index -> byNumber.get(named.get(index).number()).withNumber(index + 1)).toList());
        });
    }

    /** Returns how many bytes a part may have, so that the file fits into the quota. Throws MALFORMED. */
    public long room(Multipart upload, String part, Caller caller) {
        return database.inSnapshot(connection -> {
            long room = RemainingQuota.forFile(connection, requireWritable(connection, file(upload), caller));
            int number = SyncUploadRows.number(connection, upload, part);
            return room == Long.MAX_VALUE ? room : room - PartRows.sizeOfOthers(connection, upload, number);
        });
    }

    /**
     * Returns an upload whose file is not known yet, after moving it to the first of {@code files} that has room if a
     * part of {@code length} bytes does not fit where it is. Throws QUOTA_EXCEEDED.
     */
    public Multipart makeRoom(Multipart upload, String part, long length, Iterable<FilePath> files, Caller caller) {
        if (room(upload, part, caller) >= length) {
            return upload;
        }
        long others = database.autocommit(connection ->
                PartRows.sizeOfOthers(connection, upload, SyncUploadRows.number(connection, upload, part)));
        return moveTo(firstWithRoom(files, others + length, caller), upload, caller);
    }

    /** Like {@link #room}, for a part that is {@linkplain #append appended}. Throws OFFSET_MISMATCH. */
    public long roomAt(Multipart upload, long offset, Caller caller) {
        database.run(connection -> requireSize(connection, upload, offset));
        return room(upload, Long.toString(offset), caller);
    }

    /** Adds stored bytes as the last part. Throws OFFSET_MISMATCH unless the others have {@code offset} bytes. */
    public Multipart.Part append(Multipart upload, long offset, VersionDraft bytes, Caller caller) {
        return putPart(upload, Long.toString(offset), bytes, caller,
                connection -> requireSize(connection, upload, offset));
    }

    /** Adds stored bytes as a part, which replaces an earlier part of this name. Throws MALFORMED. */
    public Multipart.Part putPart(Multipart upload, String name, VersionDraft bytes, Caller caller) {
        return putPart(upload, name, bytes, caller, _ -> { });
    }

    private Multipart.Part putPart(Multipart upload, String name, VersionDraft bytes, Caller caller,
            Database.Step check) {
        return directory.change(Action.UPLOAD, top(upload.key().space()), caller, change -> {
            Connection connection = change.connection();
            requireWritable(connection, file(upload), caller);
            MultipartRows.lock(change, upload.space(), upload.id());
            check.on(connection);
            int number = SyncUploadRows.number(connection, upload, name);
            Multipart.Part part = PartRows.put(change, upload, number, bytes, Map.of());
            SyncUploadRows.setName(connection, upload, part, name);
            return part;
        });
    }

    /** Deletes a part, if there is one of this name. Throws MALFORMED. */
    public void deletePart(Multipart upload, String name, Caller caller) {
        directory.run(Action.ABORT, top(upload.key().space()), caller, change -> {
            MultipartRows.lock(change, upload.space(), upload.id());
            PartRows.delete(change, upload, SyncUploadRows.number(change.connection(), upload, name));
        });
    }

    /** Deletes an upload with its parts. */
    public void abort(Multipart upload, Caller caller) {
        directory.run(Action.ABORT, top(upload.key().space()), caller, change -> {
            MultipartRows.lock(change, upload.space(), upload.id());
            SyncUploadRows.delete(change, upload.space(), upload.id());
        });
    }

    /** Returns the upload in the space of {@code file}, after moving its rows there if it was in another. */
    public Multipart moveTo(FilePath file, Multipart upload, Caller caller) {
        if (file.space().equals(upload.key().space())) {
            return upload;
        }
        directory.transfer(top(upload.key().space()), file, caller, (source, target) -> {
            Connection connection = target.connection();
            int space = requireWritable(connection, file, caller).found().space();
            MultipartRows.lock(source, upload.space(), upload.id());
            SyncUploadRows.insert(target, upload.id(), file, space);
            SyncUploadRows.moveParts(connection, upload, space);
            SyncUploadRows.delete(source, upload.space(), upload.id());
            SharedContents.noteCopies(connection, upload.space(), space);
        });
        return database.inSnapshot(connection -> find(connection, upload.id(), caller))
                .orElseThrow(Multipart::notFound);
    }

    /**
     * Writes a file in the upload's space, and ends the upload. Throws like {@link Directory#put}, and BUSY if a part
     * has been replaced.
     *
     * @param list the stored list of the chosen parts
     */
    public WrittenVersion complete(Multiparts.WithParts chosen, FilePath file, VersionDraft list,
            Precondition condition, Caller caller) {
        Multipart upload = chosen.upload();
        return directory.change(Action.WRITE, file, caller, change -> {
            MultipartRows.lock(change, upload.space(), upload.id());
            List<Multipart.Part> stored = PartRows.ofUpload(change.connection(), upload, 0, Multipart.MAX_PARTS);
            if (!PartRows.pins(stored).equals(PartRows.pins(chosen.parts()))) {
                throw BUSY.because("the parts have changed while they were joined; try again");
            }
            WrittenVersion written = Directory.put(change, file, condition, list);
            PartRows.moveToContent(change, upload, chosen.parts(), list.content());
            SyncUploadRows.delete(change, upload.space(), upload.id());
            return written;
        });
    }

    private Optional<Multipart> find(Connection connection, UUID id, Caller caller) throws SQLException {
        Instant now = directory.now();
        Optional<Integer> space = SyncUploadRows.spaceOf(connection, id, now);
        if (space.isEmpty()) {
            return Optional.empty();
        }
        Multipart upload = MultipartRows.get(connection, space.get(), id, caller, now);
        Found file = PathLookup.find(connection, file(upload), caller);
        return Optional.of(upload).filter(_ -> file.rights().has(file.rightToWrite()));
    }

    private static void requireSize(Connection connection, Multipart upload, long offset) throws SQLException {
        long size = PartRows.sizeOfOthers(connection, upload, 0);  // no part has this number
        if (size != offset) {
            throw OFFSET_MISMATCH.because("the upload has " + size + " bytes, not " + offset);
        }
    }

    private FilePath firstWithRoom(Iterable<FilePath> files, long length, Caller caller) {
        for (FilePath file : files) {
            long room = database.inSnapshot(connection ->
                    RemainingQuota.forFile(connection, requireWritable(connection, file, caller)));
            if (room >= length) {
                return file;
            }
        }
        throw Ledger.overQuota();
    }

    private static PathState requireWritable(Connection connection, FilePath file, Caller caller) throws SQLException {
        if (file.isPublic()) {
            throw FORBIDDEN.because("a public file cannot be uploaded in parts");
        }
        PathState state = PathState.find(connection, file, caller);
        state.found().require(state.found().rightToWrite());
        return state;
    }

    private static UUID id(String name, Caller caller) {
        String owner = caller.credential().or(caller::account).map(UUID::toString).orElse(caller.name());
        ByteBuffer hash = ByteBuffer.wrap(Digest.ofText(owner + name).bytes());
        return new UUID(hash.getLong(), hash.getLong());
    }

    private static FilePath file(Multipart upload) {
        return FilePath.parse(upload.key().space(), upload.key().key());
    }

    /** Changes name the top folder, because an encrypted space would refuse the path of a file that is not for it. */
    private static FilePath top(String space) {
        return FilePath.parse(space, "");
    }
}
