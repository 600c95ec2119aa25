package apidrive.drive.preview;

import java.util.Optional;

import apidrive.directory.features.thumbnail.ThumbnailStore;
import apidrive.directory.files.version.FileVersion;
import apidrive.drive.OpenFile;
import apidrive.parser.FileSource;
import apidrive.parser.ParserTask;
import apidrive.parser.Parsers;
import apidrive.parser.UnreadableFile;
import apidrive.parser.text.ExtractedText;
import apidrive.parser.text.TextFormat;
import apidrive.parser.text.TextTask;

/** Has a parser process extract the text of files. Stores no text, only why a file has none. Thread-safe. */
public final class Texts {
    private interface Processes {
        byte[] run(Class<? extends ParserTask> task, String argument, FileSource file) throws UnreadableFile;
    }

    private final Parsers parsers;
    private final ThumbnailStore failures;

    public Texts(Parsers parsers, ThumbnailStore failures) {
        this.parsers = parsers;
        this.failures = failures;
    }

    /**
     * Returns the text of a file; opening it has checked rights and the block list. A file of unknown format is read
     * as plain text. Unchecked exceptions are temporary failures: BUSY, and what a retrieval throws.
     *
     * @throws UnreadableFile with the lasting reason why there is no text
     */
    public ExtractedText of(OpenFile file, String name) throws UnreadableFile {
        return extract(file, name, true, parsers::run);
    }

    /**
     * Returns the text like {@link #of}, but from a process for jobs, so that no request waits for it. Excel's numbers
     * are plain, as people type them into a search.
     */
    public ExtractedText forJob(OpenFile file, String name) throws UnreadableFile {
        return extract(file, name, false, parsers::runForJob);
    }

    private ExtractedText extract(OpenFile file, String name, boolean isFormatted, Processes processes)
            throws UnreadableFile {
        FileVersion version = file.version();
        if (!version.object().label().contentEncoding().isEmpty()) {
            throw new UnreadableFile("This file was stored with a Content-Encoding, which the server does not decode");
        }
        TextFormat format = TextFormat.of(name, version.label().plainType()).orElse(TextFormat.PLAIN);
        FileSource source = file.object().source();
        Optional<String> known = failures.findTextFailure(version, format);
        if (known.isPresent()) {
            throw new UnreadableFile(known.get());
        }
        try {
            return ExtractedText.decode(processes.run(TextTask.class, TextTask.argument(format, isFormatted), source));
        } catch (UnreadableFile e) {
            failures.putTextFailure(version, format, e);
            throw e;
        }
    }
}
