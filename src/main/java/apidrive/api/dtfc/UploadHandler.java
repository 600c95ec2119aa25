package apidrive.api.dtfc;

import static apidrive.problem.Problem.MALFORMED;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;

import apidrive.access.ClientAddresses;
import apidrive.api.http.ClientAddressResolver;
import apidrive.api.http.StoreRateLimit;
import apidrive.directory.right.Caller;
import apidrive.drive.Files;
import apidrive.manifest.Label;
import apidrive.object.write.ObjectWriter;
import apidrive.object.write.StorePreconditions;
import apidrive.replication.ReplicatedChunks;
import apidrive.replication.write.WriteConcern;
import jakarta.servlet.http.HttpServletRequest;

/** Stores and deletes files. */
public final class UploadHandler {
    private final ObjectWriter writer;
    private final ReplicatedChunks chunks;
    private final DtfcFiles contents;
    private final StoreRateLimit admission;
    private final CopyRules rules;
    private final ClientAddresses addresses;

    public UploadHandler(ObjectWriter writer, ReplicatedChunks chunks, DtfcFiles contents, StoreRateLimit admission, CopyRules rules,
            ClientAddresses addresses) {
        this.writer = writer;
        this.chunks = chunks;
        this.contents = contents;
        this.admission = admission;
        this.rules = rules;
        this.addresses = addresses;
    }

    /** Stores the request's body under a file name, and returns when it is durable. */
    DtfcFile store(String fileName, HttpServletRequest request) throws IOException {
        if (request.getHeader("Content-Range") != null) {
            throw MALFORMED.because("a file cannot be stored in parts");
        }
        Label label = Label.of(FileNames.type(fileName).orElse(request.getContentType()), fileName);
        writer.requireAllowed(request.getContentLengthLong(), StorePreconditions.NONE);
        admission.foresee(request, ObjectWriter.chunks(Math.max(0, request.getContentLengthLong())));
        return write(request.getInputStream(), StorePreconditions.NONE, label, label.fileName().orElseThrow(), request);
    }

    /**
     * Stores a download from a dtfc server if it has this SHA-512. It counts against the quota of {@code sender}.
     * Throws DIGEST_MISMATCH, and what {@link #store} throws.
     */
    DtfcFile keep(String sha512, PeerDownload download, HttpServletRequest sender) throws IOException {
        String fileName = download.fileName().orElse(sha512);
        Label label = Label.of(FileNames.type(fileName).orElse(null), fileName);
        return write(download, StorePreconditions.ofSha512(sha512), label, fileName, sender);
    }

    private DtfcFile write(InputStream in, StorePreconditions condition, Label label, String fileName, HttpServletRequest sender) throws IOException {
        String plain = FileNames.plain(fileName);
        WriteConcern writeConcern = chunks.writeConcern(rules.of(plain, label.plainType()), null);
        return contents.put(caller(sender), new Files.Upload(in, -1, label, Map.of(DtfcFiles.FILE_NAME, plain),
                condition, writeConcern, () -> admission.admit(sender)));
    }

    Optional<DtfcFile> delete(String sha512, HttpServletRequest sender) {
        return contents.delete(sha512, caller(sender));
    }

    /** The protocol has no accounts: all clients may write and delete everything. */
    Caller caller(HttpServletRequest sender) {
        return Caller.ofProtocol(DtfcFiles.SPACE, ClientAddressResolver.client(addresses, sender));
    }
}
