package apidrive.legacy.cloudstrype.files;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import apidrive.common.tree.Label;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Disposition;
import apidrive.common.wire.HashingStream;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.protocols.legacy.EntryDetails;
import apidrive.drive.Drive;
import apidrive.drive.OpenFile;
import apidrive.drive.upload.Upload;
import apidrive.http.Answer;
import apidrive.http.UploadRequest;
import apidrive.http.download.ContentHeaders;
import apidrive.http.download.ObjectResponder;
import apidrive.legacy.cloudstrype.Call;

/** Uploads and downloads the bytes of files and chunks. */
record FileBytes(FilesParts parts) {
    /** Writes a file, or a new version of it. */
    EntryDetails upload(Call call, FilePath path, UploadBody body) throws IOException {
        // The precondition runs again at commit, when the form fields that follow the file have been read.
        drive(call, body).write(path, content(call, body, path.name()), current -> {
            body.checkFields();
            ObjectResponder.precondition(call.request()).require(current);
        });
        return parts.catalog().get(path, call.caller());
    }

    /** Writes a file whose path may come after its bytes in the form. */
    EntryDetails uploadNamedLater(Call call, String space, Supplier<FilePath> path, UploadBody body)
            throws IOException {
        Drive drive = drive(call, body);
        FilePath top = FilePath.parse(space, "");
        FilePath folder = drive.caller().limit().path().filter(top::contains).orElse(top);
        Upload upload = content(call, body, body.fileName().orElse(""));
        drive.store(drive.checkNewFile(folder, upload.length()), upload)
                .commit(draft -> drive.commit(path.get(), draft, _ -> body.checkFields()));
        return parts.catalog().get(path.get(), call.caller());
    }

    /** Answers with a version of a file, or a range of it; with the current version if {@code number} is empty. */
    Answer download(Call call, FilePath path, Optional<Integer> number) {
        OpenFile file = parts.drive(call).open(path, number);
        return send(call, file, file.version().object().label());
    }

    /** Answers with a file as bytes of no particular type. */
    Answer downloadChunk(Call call, FilePath path) {
        return send(call, parts.drive(call).open(path, Optional.empty()), Label.NONE);
    }

    private Answer send(Call call, OpenFile file, Label label) {
        boolean isHarmless = ContentHeaders.isSafeInline(label.plainType()) || label.plainType().equals(Label.OCTETS);
        String disposition = Disposition.of(call.query("download").isPresent() || !isHarmless, label.fileName());
        Map<String, String> fields = Map.of("Cache-Control", "private, no-cache, no-transform",
                "Content-Disposition", disposition.replaceFirst("^inline; ", ""));  // Cloudstrype omits "inline"
        return parts.responder().of(file.object(), label, file.version().storedAt(), fields, call.request());
    }

    private Drive drive(Call call, UploadBody body) {
        return parts.drive(call).withCopies(body.durability().copies().orElse(null), null);
    }

    private static Upload content(Call call, UploadBody body, String name) {
        Label label = UploadRequest.withHeaders(new Label(body.mediaType(name), Optional.empty()), call.request());
        HashingStream bytes = HashingStream.of(body.bytes());
        bytes.hasher().add(Digest.begin("SHA-1"));  // Cloudstrype reports it for every version
        return new Upload(bytes, -1, label, Map.of());
    }
}
