package apidrive.legacy.dtfc;

import static apidrive.common.problem.Problem.BUSY;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.stream.Collectors;

import apidrive.parser.ParserTask;
import apidrive.parser.ScratchFolder;
import org.apache.tika.exception.TikaException;
import org.apache.tika.io.TikaInputStream;
import org.apache.tika.metadata.Metadata;
import org.apache.tika.metadata.TikaCoreProperties;
import org.apache.tika.parser.AutoDetectParser;
import org.apache.tika.parser.ParseContext;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** In a parser process: returns the metadata of a public file, one tab-separated name and value per line. */
public final class MediaProbe implements ParserTask {
    static final int MAX_BYTES = 64 << 10;  // of the result, whose last line may be incomplete
    /** Bytes that are read at each end of a large file, which is where formats put their metadata. */
    private static final long PART = 8L << 20;
    private static final int MAX_NAMES = 300;
    private static final int MAX_VALUES = 20;  // for each name
    private static final int MAX_CHARACTERS = 1_000;  // in each value

    @Override
    public byte[] run(SeekableByteChannel file, String fileName) throws IOException {
        Metadata found = new Metadata();
        if (!fileName.isEmpty()) {
            found.set(TikaCoreProperties.RESOURCE_NAME_KEY, fileName);
        }
        try (ScratchFolder folder = ScratchFolder.forTask();
                TikaInputStream in = TikaInputStream.get(copyEnds(file, folder), found)) {
            new AutoDetectParser().parse(in, new DefaultHandler(), found, new ParseContext());
        } catch (TikaException | SAXException e) {
            found.add("error", e.toString());  // keeps the metadata that was found before
        }
        byte[] lines = lines(found).getBytes(UTF_8);
        return Arrays.copyOf(lines, Math.min(lines.length, MAX_BYTES));
    }

    /** Tika needs a real file. The copy of a large one has a hole in the middle, which takes no space. */
    private static Path copyEnds(SeekableByteChannel file, ScratchFolder folder) {
        Path path = folder.path().resolve("file");
        try (FileChannel copy = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE,
                StandardOpenOption.SPARSE)) {
            copy.transferFrom(file, 0, PART);
            long rest = Math.max(PART, file.size() - PART);
            Channels.newInputStream(file.position(rest)).transferTo(Channels.newOutputStream(copy.position(rest)));
            return path;
        } catch (IOException e) {
            throw BUSY.because("cannot write to the temporary folder", e);
        }
    }

    private static String lines(Metadata found) {
        return Arrays.stream(found.names()).sorted().limit(MAX_NAMES)
                .flatMap(name -> Arrays.stream(found.getValues(name)).limit(MAX_VALUES)
                        .map(value -> printable(name) + '\t' + printable(value) + '\n'))
                .collect(Collectors.joining());
    }

    private static String printable(String text) {
        return text.substring(0, Math.min(text.length(), MAX_CHARACTERS)).replaceAll("\\p{Cntrl}", " ");
    }
}
