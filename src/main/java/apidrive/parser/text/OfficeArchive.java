package apidrive.parser.text;

import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.SeekableByteChannel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLStreamException;

import apidrive.parser.UnreadableFile;
import com.google.common.io.ByteStreams;
import com.google.common.io.CountingInputStream;
import com.google.common.io.Files;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** The ZIP archive of an office file. Its entries are called parts. All reads together unpack a limited size. */
final class OfficeArchive implements Closeable {
    private static final long MAX_UNPACKED_BYTES = 128 << 20;  // markup is up to 100 times as long as its text

    private final ZipFile zip;
    private long unpackedBytes;

    /** A reference to a part (ECMA-376, part 2). The type is the last word of its URI, such as {@code slide}. */
    record Relationship(String type, String part) {
    }

    OfficeArchive(SeekableByteChannel file) throws IOException {
        this.zip = ZipFile.builder().setSeekableByteChannel(file).setIgnoreLocalFileHeader(true).get();
    }

    boolean has(String part) {
        return zip.getEntry(part) != null;
    }

    /** Opens a part. The caller must limit what it reads. */
    InputStream open(String part) throws IOException {
        if (!has(part)) {
            throw new FileNotFoundException(part);
        }
        return zip.getInputStream(zip.getEntry(part));
    }

    /** Visits the root element of a part. Throws IOException if the part is missing or malformed. */
    void read(String part, XmlElement.Visitor visitor) throws IOException {
        CountingInputStream xml = new CountingInputStream(open(part));
        try (xml) {
            visitor.visit(XmlElement.root(ByteStreams.limit(xml, MAX_UNPACKED_BYTES - unpackedBytes)));
            unpackedBytes += xml.getCount();
        } catch (XMLStreamException e) {
            if (unpackedBytes + xml.getCount() >= MAX_UNPACKED_BYTES) {
                throw new UnreadableFile("This file is too large when it is unpacked");
            }
            throw new IOException(e);
        }
    }

    /** Returns the parts of one type that a part refers to. An empty name stands for the archive itself. */
    List<String> related(String part, String type) throws IOException {
        return relationships(part).values().stream().filter(relationship -> relationship.type().equals(type))
                .map(Relationship::part).toList();
    }

    /** Returns the references of a part to parts that exist, by their ids. */
    Map<String, Relationship> relationships(String part) throws IOException {
        String folder = part.substring(0, part.lastIndexOf('/') + 1);
        String list = folder + "_rels/" + part.substring(folder.length()) + ".rels";
        Map<String, Relationship> found = new LinkedHashMap<>();
        if (has(list)) {
            read(list, root -> root.readChildren(element -> {
                String type = element.attribute("Type");
                String target = element.attribute("Target");
                String path = Files.simplifyPath(target.startsWith("/") ? target.substring(1) : folder + target);
                if (has(path)) {
                    String shortType = type.substring(type.lastIndexOf('/') + 1);
                    found.put(element.attribute("Id"), new Relationship(shortType, path));
                }
            }));
        }
        return found;
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
