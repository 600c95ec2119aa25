package apidrive.parser;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command that starts a parser process, with the libraries that it needs. */
final class ParserCommand {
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
            "org.apache.tika.parser.xmp.XmpExtractor", "com.drew.imaging.ImageMetadataReader",
            "com.adobe.internal.xmp.XMPException", "org.gagravarr.ogg.OggFile",
            "org.apache.commons.xml.secure.SecureSAXParserFactory", "com.github.weisj.jsvg.SVGDocument",
            "org.apache.tika.ml.chardetect.MojibusterEncodingDetector", "org.apache.tika.ml.Prediction");

    private ParserCommand() {
    }

    /** Returns the command for a process in a {@link Sandbox}. Fails if the container does not unpack the WAR. */
    static ProcessBuilder confined(Class<? extends ParserTask> task) throws IOException {
        Set<Path> classPath = classPath(task);
        return LimitedJava.command(Sandbox.prefix(classPath), arguments(classPath, Sandbox.SCRATCH));
    }

    /** Returns the command for a process with the node's rights. Fails if the container does not unpack the WAR. */
    static ProcessBuilder unconfined(Class<? extends ParserTask> task, ScratchFolder folder) throws IOException {
        return LimitedJava.command(List.of(), arguments(classPath(task), folder.path()))
                .directory(folder.path().toFile());
    }

    private static List<String> arguments(Set<Path> classPath, Path folder) {
        return List.of("-Djava.io.tmpdir=" + folder, "-Duser.home=" + folder,
                "-cp", classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
                ParserMain.class.getName(), folder.toString());
    }

    private static Set<Path> classPath(Class<? extends ParserTask> task) throws IOException {
        Set<Path> files = new LinkedHashSet<>();
        for (String name : Stream.concat(LIBRARIES.stream(), Stream.of(task.getName())).toList()) {
            try {
                Class<?> type = Class.forName(name, false, ParserCommand.class.getClassLoader());
                files.add(Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toRealPath());
            } catch (ClassNotFoundException | URISyntaxException | FileSystemNotFoundException e) {
                throw new IOException("the WAR is not unpacked: no file has " + name, e);
            }
        }
        return files;
    }
}
