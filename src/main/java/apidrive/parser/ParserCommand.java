package apidrive.parser;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import jakarta.ws.rs.OPTIONS;

/** The command that starts a parser process, with its limits on memory. */
final class ParserCommand {
    private static final int HEAP_MIB = 320;
    /** Includes the heap and the memory of native decoders. A program that the process starts inherits the limit. */
    private static final int MEMORY_MIB = 768;
    private static final Path SHELL = Path.of("/bin/sh");
    /** Also forbids core dumps, and makes Linux end this process rather than the node if memory runs out. */
    private static final String SET_LIMITS = "ulimit -d " + MEMORY_MIB * 1_024
            + "; ulimit -c 0; echo 1000 > /proc/self/oom_score_adj; exec \"$@\"";
    private static final List<String> OPTIONS = List.of("-Xms32m", "-Xmx" + HEAP_MIB + "m", "-XX:MaxMetaspaceSize=96m",
            "-XX:+ExitOnOutOfMemoryError", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData",
            "-Djava.awt.headless=true", "-Dfile.encoding=UTF-8",
            // The standard output is only for messages, and a crash report would hold parts of the file.
            "-Xlog:disable", "-XX:+DisplayVMOutputToStderr", "-XX:+SuppressFatalErrorMessage",
            // No library may load what a file refers to, or create objects from its bytes.
            "-Djavax.xml.accessExternalDTD=", "-Djavax.xml.accessExternalSchema=",
            "-Djavax.xml.accessExternalStylesheet=", "-Djdk.serialFilter=!*");
    /** One class from each library that tasks need. */
    private static final List<String> LIBRARIES = List.of(ParserMain.class.getName(),
            "org.apache.commons.io.IOUtils", "org.apache.commons.logging.Log", "org.slf4j.Logger",
            "org.apache.commons.compress.archivers.ArchiveEntry", "org.apache.commons.lang3.ArrayUtils",
            "com.google.common.base.CharMatcher", "org.jsoup.Jsoup",
            "org.apache.pdfbox.Loader", "org.apache.pdfbox.io.RandomAccessRead", "org.apache.fontbox.FontBoxFont",
            "org.apache.pdfbox.jbig2.Bitmap", "net.coobird.thumbnailator.Thumbnails",
            "com.twelvemonkeys.lang.Validate", "com.twelvemonkeys.io.FileUtil", "com.twelvemonkeys.image.ImageUtil",
            "com.twelvemonkeys.imageio.ImageReaderBase", "com.twelvemonkeys.imageio.metadata.Directory",
            "com.twelvemonkeys.imageio.plugins.jpeg.JPEGImageReader",
            "com.twelvemonkeys.imageio.plugins.tiff.TIFFImageReader",
            "com.twelvemonkeys.imageio.plugins.webp.WebPImageReader",
            "org.apache.tika.Tika", "org.apache.tika.parser.mp4.MP4Parser", "org.apache.tika.parser.image.JpegParser",
            "org.apache.tika.parser.xmp.JempboxExtractor", "com.drew.imaging.ImageMetadataReader",
            "com.adobe.internal.xmp.XMPException", "org.apache.jempbox.xmp.XMPMetadata",
            "org.apache.xmpbox.XMPMetadata");

    private ParserCommand() {
    }

    /** Starts a process without the node's environment. Fails if the servlet container does not unpack the WAR. */
    static Process start(Class<? extends ParserTask> task, ScratchFolder folder) throws IOException {
        List<String> command = new ArrayList<>();
        if (Files.isExecutable(SHELL)) {
            command.addAll(List.of(SHELL.toString(), "-c", SET_LIMITS, "apidrive-parser"));
        }
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPTIONS);
        command.addAll(List.of("-Djava.io.tmpdir=" + folder.path(), "-Duser.home=" + folder.path(),
                "-cp", classPath(task), ParserMain.class.getName(), folder.path().toString()));
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.path().toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().put("LC_ALL", "C.UTF-8");  // the class path may have other characters than ASCII
        return builder.start();
    }

    private static String classPath(Class<? extends ParserTask> task) throws IOException {
        Set<String> files = new LinkedHashSet<>();
        for (String name : Stream.concat(LIBRARIES.stream(), Stream.of(task.getName())).toList()) {
            try {
                Class<?> type = Class.forName(name, false, ParserCommand.class.getClassLoader());
                files.add(Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString());
            } catch (ClassNotFoundException | URISyntaxException | FileSystemNotFoundException e) {
                throw new IOException("the WAR is not unpacked: no file has " + name, e);
            }
        }
        return String.join(File.pathSeparator, files);
    }
}
