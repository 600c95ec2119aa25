package apidrive.door.dtfc;

import static apidrive.problem.Problem.MALFORMED;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;

import apidrive.access.ClientAddresses;
import apidrive.directory.Caller;
import apidrive.door.api.Admission;
import apidrive.door.api.Senders;
import apidrive.drive.Files;
import apidrive.manifest.Label;
import apidrive.object.Condition;
import apidrive.object.ObjectWriter;
import apidrive.repair.NetworkChunks;
import apidrive.repair.Wish;
import jakarta.servlet.http.HttpServletRequest;

/** Stores and deletes files. */
public final class Storing {
    private final ObjectWriter writer;
    private final NetworkChunks chunks;
    private final Contents contents;
    private final Admission admission;
    private final CopyRules rules;
    private final ClientAddresses addresses;

    public Storing(ObjectWriter writer, NetworkChunks chunks, Contents contents, Admission admission, CopyRules rules,
            ClientAddresses addresses) {
        this.writer = writer;
        this.chunks = chunks;
        this.contents = contents;
        this.admission = admission;
        this.rules = rules;
        this.addresses = addresses;
    }

    /** Stores the request's body under a file name, and returns when it is durable. */
    Content store(String fileName, HttpServletRequest request) throws IOException {
        if (request.getHeader("Content-Range") != null) {
            throw MALFORMED.because("a file cannot be stored in parts");
        }
        Label label = Label.of(FileNames.type(fileName).orElse(request.getContentType()), fileName);
        writer.requireAllowed(request.getContentLengthLong(), Condition.NONE);
        admission.foresee(request, ObjectWriter.chunks(Math.max(0, request.getContentLengthLong())));
        return write(request.getInputStream(), Condition.NONE, label, label.fileName().orElseThrow(), request);
    }

    /**
     * Stores a download from a dtfc server if it has this SHA-512. It counts against the quota of {@code sender}.
     * Throws DIGEST_MISMATCH, and what {@link #store} throws.
     */
    Content keep(String sha512, Download download, HttpServletRequest sender) throws IOException {
        String fileName = download.fileName().orElse(sha512);
        Label label = Label.of(FileNames.type(fileName).orElse(null), fileName);
        return write(download, Condition.ofSha512(sha512), label, fileName, sender);
    }

    private Content write(InputStream in, Condition condition, Label label, String fileName, HttpServletRequest sender) throws IOException {
        String plain = FileNames.plain(fileName);
        Wish wish = chunks.wish(rules.of(plain, label.plainType()), null);
        return contents.put(caller(sender), new Files.Upload(in, -1, label, Map.of(Contents.FILE_NAME, plain),
                condition, wish, () -> admission.admit(sender)));
    }

    Optional<Content> delete(String sha512, HttpServletRequest sender) {
        return contents.delete(sha512, caller(sender));
    }

    /** The protocol has no accounts: all clients may write and delete everything. */
    Caller caller(HttpServletRequest sender) {
        return Caller.ofProtocol(Contents.SPACE, Senders.client(addresses, sender));
    }
}
