package apidrive.legacy.cloudstrype.files;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.common.text.LowerCase;
import apidrive.common.tree.Label;
import apidrive.directory.files.version.MediaTypes;
import apidrive.http.UploadRequest;
import apidrive.http.form.FilePart;
import apidrive.http.form.Form;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.InvalidField;
import jakarta.servlet.http.HttpServletRequest;

/** The bytes and fields of an upload. Only the first bytes are kept in memory. Not thread-safe. */
final class UploadBody {
    /** Enough to recognize a media type. For a smaller file, the fields that follow it are known from the start. */
    private static final int HEAD_BYTES = 65_536;
    private static final Pattern ENCRYPTION = Pattern.compile("(?i)none|aes-?256(-[a-z0-9-]+)?");

    private final Call call;
    private final Form form;
    private final FilePart file;
    private final byte[] head;
    private final Durability durability;

    private UploadBody(Call call, Form form, FilePart file) {
        this.call = call;
        this.form = form;
        this.file = file;
        try {
            this.head = file.bytes().readNBytes(HEAD_BYTES);
        } catch (IOException e) {
            throw MALFORMED.because("the body is incomplete", e);
        }
        this.durability = Durability.of(this::field);
        checkFields();
    }

    /** Reads a form that must have a file. */
    static UploadBody multipart(Call call) {
        Form form = Form.read(call.request());
        return new UploadBody(call, form, form.file().orElseThrow(() -> InvalidField.missing("file")));
    }

    /** Reads a multipart form, or takes any other body as the bytes. */
    static UploadBody multipartOrRaw(Call call) throws IOException {
        HttpServletRequest request = call.request();
        if (LowerCase.of(String.valueOf(request.getHeader("Content-Type"))).startsWith("multipart/")) {
            return multipart(call);
        }
        Label label = UploadRequest.of(request, null).label();
        return new UploadBody(call, Form.query(request),
                new FilePart(label.fileName(), Optional.of(label.mediaType()), request.getInputStream()));
    }

    /** Returns the first of these fields that the form or the query has. */
    Optional<String> field(String... names) {
        return Stream.of(names).flatMap(name -> form.text(name).or(() -> call.query(name)).stream()).findFirst();
    }

    Optional<String> fileName() {
        return field("name", "filename", "file_name").or(file::fileName);
    }

    Durability durability() {
        return durability;
    }

    /** Returns all bytes; call it once. */
    InputStream bytes() {
        return new SequenceInputStream(new ByteArrayInputStream(head), file.bytes());
    }

    /** Throws {@link InvalidField} if the fields read so far ask for something unsupported, or arrived too late. */
    void checkFields() {
        if (!ENCRYPTION.matcher(field("encryption").orElse("none").strip()).matches()) {
            throw new InvalidField("encryption", "only AES-256 is supported, for example as aes256-md5");
        }
        if (!Durability.of(this::field).equals(durability)) {
            throw new InvalidField("durability", "send this field before the data");
        }
    }

    /** Returns the declared media type; without one, detects it from the name, and then from the bytes. */
    String mediaType(String name) {
        String type = MediaTypes.declaredOrOfName(Label.of(file.mediaType().orElse(null), null).mediaType(), name);
        return type.equals(Label.OCTETS) ? MediaTypes.ofBytes(head) : type;
    }
}
