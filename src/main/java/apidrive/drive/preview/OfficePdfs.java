package apidrive.drive.preview;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.UNSUPPORTED_MEDIA_TYPE;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

import apidrive.common.batch.Bulkhead;
import apidrive.common.gate.Admission;
import apidrive.common.gate.RequestClass;
import apidrive.directory.features.thumbnail.ThumbnailStore;
import apidrive.directory.files.version.FileVersion;
import apidrive.drive.OpenFile;
import apidrive.parser.FileSource;
import apidrive.parser.Parsers;
import apidrive.parser.UnreadableFile;
import apidrive.parser.picture.Converter;
import apidrive.parser.picture.OfficePdfTask;
import apidrive.parser.picture.OfficePdfTask.Pages;
import apidrive.parser.picture.PictureFormat;

/**
 * Returns stored PDFs of office files, and has LibreOffice make each missing one. A conversion takes seconds, so it
 * holds neither a place in the gate nor a process that other files need. Previews and the first pages for thumbnails
 * each have one process and their own queue. Thread-safe.
 */
public final class OfficePdfs {
    private static final int MAX_WAITING = 24;  // about a minute of work
    private static final Duration RETRY = Duration.ofSeconds(10);
    private static final String TOO_MANY = "too many office files are waiting to be converted";

    private final Parsers parsers;
    private final ThumbnailStore store;
    private final Map<Pages, Bulkhead> queues = Map.of(Pages.FIRST, new Bulkhead(1, MAX_WAITING, TOO_MANY, RETRY),
            Pages.ALL, new Bulkhead(1, MAX_WAITING, TOO_MANY, RETRY));

    public OfficePdfs(Parsers parsers, ThumbnailStore store) {
        this.parsers = parsers;
        this.store = store;
    }

    /**
     * Returns a file as a PDF, which is as untrusted as the file; opening it has checked rights and the block list.
     * Throws BUSY, what a retrieval throws, and UNSUPPORTED_MEDIA_TYPE with a sentence for a person.
     */
    public byte[] of(OpenFile file, Pages pages, Admission request) {
        FileSource source = file.object().source();
        request.moveTo(RequestClass.HEAVY);
        return find(file.version(), pages).orElseGet(() -> {
            String argument = OfficePdfTask.argument(pages, requireProgram(source));
            AtomicReference<byte[]> pdf = new AtomicReference<>();
            request.awaitWithoutPlace(() -> pdf.set(queues.get(pages).run(() -> {
                if (request.isAbandoned()) {
                    throw BUSY.because("the client no longer waits");
                }
                // Another request may have made it meanwhile.
                return find(file.version(), pages).orElseGet(() -> make(file.version(), pages, argument, source));
            })));
            return pdf.get();
        });
    }

    private Optional<byte[]> find(FileVersion version, Pages pages) {
        try {
            return store.findPdf(version, pages);
        } catch (UnreadableFile e) {
            throw UNSUPPORTED_MEDIA_TYPE.because(e.getMessage());
        }
    }

    private byte[] make(FileVersion version, Pages pages, String argument, FileSource source) {
        try {
            byte[] pdf = parsers.runAlone(OfficePdfTask.class, argument, source);
            store.putPdf(version, pages, pdf);
            return pdf;
        } catch (UnreadableFile e) {
            store.putPdfFailure(version, pages, e);
            throw UNSUPPORTED_MEDIA_TYPE.because(e.getMessage());
        }
    }

    /** These refusals are not stored: they cost little, and a missing program can be installed. */
    private Path requireProgram(FileSource source) {
        if (!PictureFormat.detect(source).equals(Optional.of(PictureFormat.OFFICE))) {
            throw UNSUPPORTED_MEDIA_TYPE.because("This file is not an office file in a format that the server knows");
        }
        return Converter.LIBRE_OFFICE.path().filter(_ -> parsers.isConfined()).orElseThrow(() ->
                UNSUPPORTED_MEDIA_TYPE.because("The server needs LibreOffice and a sandbox to show office files"));
    }
}
