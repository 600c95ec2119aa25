package apidrive.backup.nextcloud.files;

import static apidrive.client.http.ServerUrl.encoded;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.backup.nextcloud.people.Names;
import apidrive.backup.nextcloud.source.Target;
import apidrive.common.wire.Document;
import apidrive.directory.features.imported.ImportedFiles.Origin;
import apidrive.object.BlockStream;

/** The requests of an import to one space of the drive. Methods throw like {@link Target}. Thread-safe. */
record DriveSpace(Target target, String instance, String name, Names names) {
    private static final int BLOCK_BYTES = 256 << 10;

    /**
     * The entries of a space.
     *
     * @param imported by their ids in Nextcloud; of several with one id, one outside the trash, or else the newest
     */
    record Tree(DriveEntry top, Map<Long, DriveEntry> imported) {
        /** Returns the entry with this id in Nextcloud, unless it is in the trash. */
        Optional<DriveEntry> live(long id) {
            return Optional.ofNullable(imported.get(id)).filter(entry -> entry.root() == top);
        }
    }

    /** Names a path of this space in the report. */
    String label(String path) {
        return name + "/" + path;
    }

    Tree read() throws InterruptedException {
        List<Document> listed = new ArrayList<>();
        Document page = target.get(route(""));
        while (!page.documents("Entries").isEmpty()) {
            listed.addAll(page.documents("Entries"));
            page = target.get(route("?parent=" + number(listed.getLast(), "Parent") + "&key="
                    + encoded(listed.getLast().text("Key").orElseThrow())));
        }
        Tree tree = new Tree(new DriveEntry(), new HashMap<>());
        Map<Long, DriveEntry> entries = new HashMap<>(Map.of(number(page, "Top"), tree.top()));
        listed.forEach(one -> entries.put(number(one, "Entry"), new DriveEntry(origin(one), one.text("Sha256"))));
        for (Document one : listed) {
            Optional.ofNullable(entries.get(number(one, "Parent"))).ifPresent(folder ->
                    entries.get(number(one, "Entry")).moveTo(folder, one.text("Key").orElseThrow()));
        }
        entries.keySet().stream().sorted().map(entries::get).forEach(entry -> entry.origin().map(Origin::fileId)
                .filter(id -> tree.live(id).isEmpty()).ifPresent(id -> tree.imported().put(id, entry)));
        return tree;
    }

    /** Creates a folder, or takes the one that is there. */
    void createFolder(Item folder, String path) throws InterruptedException {
        target.send("POST", route("/" + folder.id() + "/place"), placed(path, folder.place()));
    }

    /** Moves a file or folder, and records {@code place} as where Nextcloud has it. */
    void move(long id, String from, String to, String place) throws InterruptedException {
        target.send("POST", route("/" + id + "/place"), placed(to, place).with("From", from));
    }

    /** Renames a file or folder, and records nothing about it. */
    void rename(String from, String to) throws InterruptedException {
        target.send("POST", route("/0/place"), new Document().with("Path", to).with("From", from));
    }

    /** Moves to the trash what Nextcloud no longer has in this space, or deletes it for good. */
    void remove(long id, String path, boolean isForGood) throws InterruptedException {
        target.send("POST", route("/" + id + "/trash"), placed(path, "").with("IsForGood", isForGood));
    }

    /** Moves an item to the trash, which then shows it as Nextcloud's did. */
    void trash(Item.Deleted deleted, String path) throws InterruptedException {
        String former = String.join("", deleted.folder().stream().map(folder -> folder + "/").toList());
        target.send("POST", route("/" + deleted.item().id() + "/trash"), placed(path, deleted.item().place())
                .with("FormerPath", former + deleted.item().key()).with("DeletedAt", deleted.at().toString())
                .with("DeletedBy", deleted.by().flatMap(names::account).orElse(null)));
    }

    /** Sends the next version of a file. Nextcloud replaces a file by renaming another, so an open one stays whole. */
    void write(Item file, Item.Version version, String path) throws IOException, InterruptedException {
        String query = "?path=" + encoded(path) + "&place=" + encoded(file.place()) + "&state="
                + encoded(version.state()) + "&modified=" + version.modified()
                + (file.created() > 0 ? "&created=" + file.created() : "")
                + version.author().flatMap(names::account).map(author -> "&author=" + encoded(author)).orElse("");
        try (FileChannel bytes = FileChannel.open(version.file())) {
            AtomicLong sent = new AtomicLong();
            target.upload(route("/" + file.id() + query), body(bytes, sent), sent::get);
        }
    }

    private static BodyPublisher body(FileChannel file, AtomicLong position) throws IOException {
        long size = file.size();
        if (size <= BLOCK_BYTES) {
            byte[] all = nextBlock(file, position, size);
            return all == null ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(all);
        }
        return BodyPublishers.fromPublisher(BodyPublishers.ofInputStream(() -> {
            position.set(0);
            return new BlockStream(() -> nextBlock(file, position, size));
        }), size);
    }

    /** Returns null at {@code size}, or at an earlier end of the file. */
    private static byte[] nextBlock(FileChannel file, AtomicLong position, long size) throws IOException {
        ByteBuffer block = ByteBuffer.allocate((int) Math.min(BLOCK_BYTES, size - position.get()));
        while (block.hasRemaining() && file.read(block, position.get() + block.position()) > 0) {
            continue;  // a read may return fewer bytes than the file has
        }
        position.addAndGet(block.position());
        return block.position() == 0 ? null : Arrays.copyOf(block.array(), block.position());
    }

    private String route(String rest) {
        return "/api/admin/import/files/" + encoded(instance) + "/" + encoded(name) + rest;
    }

    private static Document placed(String path, String place) {
        return new Document().with("Path", path).with("Place", place);
    }

    private static Optional<Origin> origin(Document entry) {
        return entry.text("Place").map(place -> new Origin(number(entry, "FileId"), place,
                entry.text("State").orElse(null), number(entry, "Modified"),
                entry.get("IsChanged", Boolean.class).orElseThrow()));
    }

    private static long number(Document document, String name) {
        return document.number(name).orElseThrow();
    }
}
