package apidrive.client.files;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.crypto.EncryptedDownload;
import apidrive.client.crypto.SpaceKey;
import apidrive.common.wire.Document;

/** Turns what a server says about the files of an encrypted space into what the user stored. */
record Decryption(RemoteFileReader reader, SpaceKey key) {
    /** Describes the stored file or folder at a path by its plain name and size. */
    DriveFile file(DrivePath path, String name, DriveFile stored) {
        Document document = copy(stored.document()).with("Name", name);
        if (stored.isFolder()) {
            return new DriveFile(document);
        }
        EncryptedDownload content = new EncryptedDownload(key, stored.size(),
                (from, to, sink) -> reader.readStored(path, stored, from, to, sink));
        return new DriveFile(document.with("Size", content.size()), Optional.of(content), stored.info());
    }

    /**
     * Passes on the entries of a folder in the order of their plain names. Then throws a {@link CommandFailure} if a
     * name could not be decrypted: a sync must not take such a file for a deleted one.
     */
    void list(DrivePath folder, List<DriveFile> stored, Consumer<DriveFile> entries) {
        List<DriveFile> plain = new ArrayList<>();
        stored.forEach(entry -> key.decryptPath(entry.name())
                .ifPresent(name -> plain.add(file(folder.child(name), name, entry))));
        plain.sort(Comparator.comparing(entry -> entry.name() + (entry.isFolder() ? "/" : "")));
        plain.forEach(entries);
        if (plain.size() < stored.size()) {
            throw new CommandFailure(ExitCode.FAILED, folder + ": " + (stored.size() - plain.size())
                    + " of its names cannot be decrypted; they were changed on the server");
        }
    }

    /** Returns an item of the trash with its plain path; empty if that cannot be decrypted. */
    Optional<Document> trashItem(Document stored) {
        return stored.text("Path").flatMap(key::decryptPath).map(path -> copy(stored).with("Path", path));
    }

    private static Document copy(Document document) {
        Document copy = new Document();
        document.members().forEach(copy::with);
        return copy;
    }
}
