package apidrive.parser.picture;

import static apidrive.common.problem.Problem.BUSY;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import apidrive.parser.ParserTask;
import apidrive.parser.ScratchFolder;
import apidrive.parser.UnreadableFile;
import org.apache.commons.io.FileUtils;

/**
 * Returns an office file as a PDF. LibreOffice gets a new profile with the macro {@code Preview.xba}, which does the
 * work. The option {@code --convert-to} would be simpler, but it cuts a wide sheet into pages for a printer.
 */
public final class OfficePdfTask implements ParserTask {
    private static final long MAX_FILE_BYTES = 64 << 20;
    private static final long MAX_SCRATCH_BYTES = 4 * MAX_FILE_BYTES;  // LibreOffice makes copies of the pictures
    private static final List<String> PROFILE = List.of("registrymodifications.xcu", "basic/script.xlc",
            "basic/Standard/script.xlb", "basic/Standard/Preview.xba");

    /** The pages that a PDF has. */
    public enum Pages { FIRST, ALL }

    /** Returns the argument of the task. {@code program} is that of {@link Converter#LIBRE_OFFICE}. */
    public static String argument(Pages pages, Path program) {
        return pages + " " + program;
    }

    @Override
    public byte[] run(SeekableByteChannel file, String argument) throws IOException {
        if (file.size() > MAX_FILE_BYTES) {
            throw new UnreadableFile("This file is too large for a preview");
        }
        String[] parts = argument.split(" ", 2);
        try (ScratchFolder scratch = ScratchFolder.forTask()) {
            Path folder = scratch.path();
            scratch.copy(file, "document");
            for (String part : PROFILE) {
                FileUtils.copyURLToFile(OfficePdfTask.class.getResource(Path.of(part).getFileName().toString()),
                        folder.resolve("user").resolve(part).toFile());
            }
            try {
                convert(parts[1], folder, Pages.valueOf(parts[0]));
                return readPdf(folder);
            } catch (UnreadableFile e) {
                if (Files.notExists(folder.resolve("ready"))) {
                    throw BUSY.because("LibreOffice does not start, or lacks Writer, Calc or Impress", e);
                }
                throw e;
            }
        }
    }

    private static void convert(String program, Path folder, Pages pages) throws IOException {
        // By default LibreOffice starts a thread for each processor, and their stacks count as its memory.
        Map<String, String> environment =
                Map.of("HOME", folder.toString(), "TMPDIR", folder.toString(), "MAX_CONCURRENCY", "1");
        String macro = "macro:///Standard.Preview.Convert(\"%s\",\"%s\",\"%s\")"
                .formatted(folder.toUri(), pages == Pages.FIRST ? "1" : "", MAX_RESULT_BYTES);
        new ConverterProgram(program, MAX_SCRATCH_BYTES, environment).run(
                List.of("-env:UserInstallation=" + folder.toUri(), "--headless", "--norestore", macro),
                InputStream.nullInputStream());
    }

    private static byte[] readPdf(Path folder) throws IOException {
        Path pdf = folder.resolve("document.pdf");
        if (Files.notExists(folder.resolve("done"))) {
            throw new UnreadableFile("This file is damaged, needs a password, or is not an office file");
        }
        if (Files.size(pdf) > MAX_RESULT_BYTES) {
            throw new UnreadableFile("This file has too many pages or pictures for a preview");
        }
        return Files.readAllBytes(pdf);
    }
}
