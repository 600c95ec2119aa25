package apidrive.http.form;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.TOO_LARGE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.wire.BulkInput;
import apidrive.common.wire.Disposition;
import apidrive.common.wire.Document;
import apidrive.http.Bodies;
import com.google.common.base.CharMatcher;
import org.apache.james.mime4j.MimeException;
import org.apache.james.mime4j.MimeIOException;
import org.apache.james.mime4j.stream.DefaultFieldBuilder;
import org.apache.james.mime4j.stream.EntityState;
import org.apache.james.mime4j.stream.Field;
import org.apache.james.mime4j.stream.MimeConfig;
import org.apache.james.mime4j.stream.MimeTokenStream;
import org.apache.james.mime4j.stream.NameValuePair;
import org.apache.james.mime4j.stream.RawField;
import org.apache.james.mime4j.stream.RawFieldParser;
import org.apache.james.mime4j.stream.RecursionMode;

/**
 * Reads {@code multipart/form-data} (RFC 7578), and the invalid variant in Cloudstrype's documentation. A file must
 * not contain the boundary of its form (RFC 7578 §4.1).
 */
final class MultipartReader {
    /** Limit for the names and values of all fields together. */
    static final int MAX_FIELD_BYTES = 65_536;
    private static final int MAX_PARTS = 100;
    private static final int MAX_HEADER_BYTES = 65_536;  // of all parts together
    private static final int MAX_BOUNDARY = 70;  // RFC 2046 §5.1.1
    private static final int LOOK_AHEAD = 4_096;  // bytes; enough for the fields of Cloudstrype's variant
    private static final MimeConfig STRICT = MimeConfig.custom().setStrictParsing(true).setMaxContentLen(-1)
            .setMaxLineLen(8_192).setMaxHeaderCount(20).build();

    private final MimeTokenStream tokens = new MimeTokenStream(STRICT, null, new OptionalHeader(), null);
    private final Document fields;
    private final boolean fileNameMarksFile;
    private int parts;
    private int fieldBytes;
    private int headerBytes;
    private boolean hasEmptyBarePart;

    private MultipartReader(Document fields, boolean fileNameMarksFile) {
        this.fields = fields;
        this.fileNameMarksFile = fileNameMarksFile;
    }

    /** Reads up to the file, and adds the other parts to {@code fields}. */
    static Optional<FilePart> read(String contentType, InputStream body, Document fields) throws IOException {
        String boundary = boundary(contentType);
        PushbackInputStream in = new PushbackInputStream(body, LOOK_AHEAD);
        byte[] start = in.readNBytes(LOOK_AHEAD);
        in.unread(start);
        String text = new String(start, ISO_8859_1);
        if (text.lines().findFirst().equals(Optional.of(boundary))) {
            return Optional.of(readVariant(Pattern.quote(boundary) + "\r?\n", text, in, fields));
        }
        return readStandard(contentType, in, fields, true);
    }

    static Optional<FilePart> readStandard(String contentType, InputStream in, Document fields,
            boolean fileNameMarksFile) throws IOException {
        boundary(contentType);
        MultipartReader reader = new MultipartReader(fields, fileNameMarksFile);
        reader.tokens.parseHeadless(in, contentType);
        return reader.readUpToFile().or(reader::emptyFile);
    }

    static <T> List<T> readAll(String contentType, byte[] body, BiFunction<Document, byte[], T> part)
            throws IOException {
        boundary(contentType);
        MultipartReader reader = new MultipartReader(new Document(), false);
        reader.tokens.parseHeadless(new ByteArrayInputStream(body), contentType);
        List<T> all = new ArrayList<>();
        for (Optional<Document> header = reader.nextPart(); header.isPresent(); header = reader.nextPart()) {
            all.add(part.apply(header.get(), reader.tokens.getInputStream().readAllBytes()));
        }
        return all;
    }

    /** An empty part without a header is the file only in a form that has no other: Cloudstrype's empty chunk. */
    private Optional<FilePart> emptyFile() {
        return Optional.of(new FilePart(Optional.empty(), Optional.empty(), InputStream.nullInputStream()))
                .filter(_ -> hasEmptyBarePart && fileNameMarksFile);
    }

    /** In this variant, delimiters lack their two hyphens, and the file has no header and no closing delimiter. */
    private static FilePart readVariant(String delimiter, String start, InputStream in, Document fields)
            throws IOException {
        Matcher field = Pattern.compile("\\G" + delimiter
                + "(?i:Content-Disposition):.*name=\"?(\\w++)\"?\r?\n\r?\n(.*+)[\r\n]++"
                + "(?=" + delimiter + ")").matcher(start);
        int end = 0;
        while (field.find()) {
            fields.with(field.group(1), field.group(2));
            end = field.end();
        }
        int data = start.indexOf('\n', end) + 1;
        // The example has a blank line before each delimiter. A client that omits it follows MIME, and sends a blank
        // line as the empty header of the file.
        boolean hasEmptyHeader = !start.startsWith("\n\r\n", end - 3) && start.startsWith("\r\n\r\n", data - 2);
        in.skipNBytes(hasEmptyHeader ? data + 2 : data);
        return new FilePart(Optional.empty(), Optional.empty(), in);
    }

    /** Reads fields until a file begins; returns empty at the end of the body. */
    private Optional<FilePart> readUpToFile() throws IOException {
        for (Optional<Document> header = nextPart(); header.isPresent(); header = nextPart()) {
            String disposition = ";" + header.get().text("Content-Disposition").orElse("");
            String name = parameter(disposition, "name").orElse("");
            Optional<String> fileName = Disposition.fileName(disposition);
            PushbackInputStream part = new PushbackInputStream(tokens.getInputStream());
            if (name.isEmpty() && fileName.isEmpty() && isEmpty(part)) {
                hasEmptyBarePart |= header.get().members().isEmpty();
                continue;  // Hifadhi's documentation sends such a part: curl --form =
            }
            if (name.equals("file") || fileNameMarksFile && (fileName.isPresent() || name.isEmpty())) {
                return Optional.of(new FilePart(fileName, header.get().text("Content-Type"), new FileBytes(part)));
            }
            byte[] value = Bodies.read(part, -1, MAX_FIELD_BYTES - fieldBytes);
            fieldBytes += name.length() + value.length;
            if (fieldBytes > MAX_FIELD_BYTES) {
                throw TOO_LARGE.because("the fields of a form have at most " + MAX_FIELD_BYTES + " bytes");
            }
            fields.with(name, new String(value, UTF_8));
        }
        return Optional.empty();
    }

    private static boolean isEmpty(PushbackInputStream part) throws IOException {
        try {
            byte[] first = part.readNBytes(1);
            part.unread(first);
            return first.length == 0;
        } catch (MimeIOException e) {
            throw invalid(e);
        }
    }

    /** Advances to the body of the next part, and returns its header; empty after the last part. */
    private Optional<Document> nextPart() throws IOException {
        if (parts++ > MAX_PARTS) {
            throw TOO_LARGE.because("a form has at most " + MAX_PARTS + " parts");
        }
        Document header = new Document();
        try {
            for (EntityState state = tokens.next(); state != EntityState.T_BODY; state = tokens.next()) {
                switch (state) {
                    case T_END_OF_STREAM -> {
                        return Optional.empty();
                    }
                    // A file can be a MIME message itself.
                    case T_START_BODYPART -> tokens.setRecursionMode(RecursionMode.M_FLAT);
                    case T_FIELD -> header.with(tokens.getField().getName(), value(tokens.getField()));
                    // mime4j would skip any length.
                    case T_PREAMBLE, T_EPILOGUE -> Bodies.read(tokens.getInputStream(), -1, MAX_FIELD_BYTES);
                    default -> { }
                }
            }
        } catch (MimeException | MimeIOException e) {
            throw invalid(e);
        }
        return Optional.of(header);
    }

    /** Browsers send file names in UTF-8 (RFC 7578 §4.2). Line breaks are removed, as RawField refuses them. */
    private static String value(Field field) {
        return new String(field.getRaw().toByteArray(), UTF_8).split(":", 2)[1].replaceAll("[\r\n]", "").strip();
    }

    /** Throws MALFORMED if there is no valid boundary. */
    private static String boundary(String contentType) {
        return parameter(contentType, "boundary").filter(text -> text.length() <= MAX_BOUNDARY)
                .orElseThrow(() -> MALFORMED.because("the Content-Type needs a boundary of 1 to 70 characters"));
    }

    private static Optional<String> parameter(String header, String name) {
        return RawFieldParser.DEFAULT.parseRawBody(new RawField("Header", header)).getParams().stream()
                .filter(pair -> pair.getName().equalsIgnoreCase(name)).findFirst().map(NameValuePair::getValue)
                .filter(value -> !value.isEmpty());
    }

    private static RuntimeException invalid(Exception cause) {
        return MALFORMED.because("the multipart body is incomplete or invalid", cause);
    }

    /**
     * A part may have no header (RFC 2046 §5.1.1), but mime4j would parse its blank line as a field. It would also
     * convert types and encodings to lower case, which can take quadratic time, so they count only in ASCII.
     */
    private final class OptionalHeader extends DefaultFieldBuilder {
        OptionalHeader() {
            super(STRICT.getMaxHeaderLen());
        }

        @Override
        public RawField build() throws MimeException {
            headerBytes += getRaw().length();
            if (headerBytes > MAX_HEADER_BYTES) {
                throw TOO_LARGE.because("the headers in a form have at most " + MAX_HEADER_BYTES + " bytes");
            }
            RawField field = getRaw().length() == 0 ? null : super.build();
            return field == null || field.getName().equalsIgnoreCase("Content-Disposition")
                    || CharMatcher.ascii().matchesAllOf(value(field)) ? field : null;
        }
    }

    /** Reads the rest of the form before it reports the end of the file, so a truncated request stores nothing. */
    private final class FileBytes extends BulkInput {
        private final InputStream part;
        private boolean isEnded;

        FileBytes(InputStream part) {
            this.part = part;
        }

        @Override
        protected int readSome(byte[] into, int offset, int length) throws IOException {
            int count = isEnded ? -1 : readPart(into, offset, length);
            if (count < 0 && !isEnded) {
                if (readUpToFile().isPresent()) {
                    throw MALFORMED.because("send one file in each request");
                }
                isEnded = true;
            }
            return count;
        }

        private int readPart(byte[] into, int offset, int length) throws IOException {
            try {
                return part.read(into, offset, length);
            } catch (MimeIOException e) {
                throw invalid(e);
            }
        }
    }
}
