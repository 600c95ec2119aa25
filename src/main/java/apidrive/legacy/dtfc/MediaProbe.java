package apidrive.legacy.dtfc;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;

import apidrive.common.job.Threads;
import org.apache.tika.exception.TikaException;
import org.apache.tika.io.TikaInputStream;
import org.apache.tika.metadata.Metadata;
import org.apache.tika.metadata.TikaCoreProperties;
import org.apache.tika.parser.AutoDetectParser;
import org.apache.tika.parser.ParseContext;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * A separate program that {@link MediaMetadata} starts to read a possibly malicious file. It prints the metadata, one
 * tab-separated name and value per line. If it runs out of memory or time, it exits without output.
 */
public final class MediaProbe {
    private static final int MAX_NAMES = 300;
    private static final int MAX_VALUES = 20;  // for each name
    private static final int MAX_CHARACTERS = 1_000;  // in each value
    private static final int EXIT_TIMEOUT = 1;

    private MediaProbe() {
    }

    /** Arguments: the path of the file, its name, and the time limit in seconds. */
    public static void main(String[] arguments) throws IOException {
        haltAfter(Duration.ofSeconds(Long.parseLong(arguments[2])));
        Metadata found = new Metadata();
        if (!arguments[1].isEmpty()) {
            found.set(TikaCoreProperties.RESOURCE_NAME_KEY, arguments[1]);
        }
        try (TikaInputStream file = TikaInputStream.get(Path.of(arguments[0]), found)) {
            new AutoDetectParser().parse(file, new DefaultHandler(), found, new ParseContext());
        } catch (TikaException | SAXException e) {
            found.add("error", e.toString());  // keeps the metadata that was found before
        }
        print(found, new PrintStream(System.out, false, StandardCharsets.UTF_8));
    }

    private static void print(Metadata found, PrintStream out) {
        Arrays.stream(found.names()).sorted().limit(MAX_NAMES)
                .forEach(name -> Arrays.stream(found.getValues(name)).limit(MAX_VALUES)
                .forEach(value -> out.print(printable(name) + '\t' + printable(value) + '\n')));
        out.flush();
    }

    private static String printable(String text) {
        return text.substring(0, Math.min(text.length(), MAX_CHARACTERS)).replaceAll("\\p{Cntrl}", " ");
    }

    /** Halts the program after the time limit, in case its parent process has died and cannot kill it. */
    private static void haltAfter(Duration time) {
        Threads.start("end", () -> {
            Threads.sleep(time);
            Runtime.getRuntime().halt(EXIT_TIMEOUT);
        });
    }
}
