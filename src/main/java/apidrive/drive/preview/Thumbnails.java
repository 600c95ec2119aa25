package apidrive.drive.preview;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.UNSUPPORTED_MEDIA_TYPE;

import java.util.List;
import java.util.Optional;

import apidrive.common.gate.Admission;
import apidrive.common.gate.RequestClass;
import apidrive.common.tree.StoredObject;
import apidrive.directory.features.thumbnail.ThumbnailStore;
import apidrive.directory.files.version.FileVersion;
import apidrive.drive.OpenFile;
import apidrive.parser.FileSource;
import apidrive.parser.Parsers;
import apidrive.parser.UnreadableFile;
import apidrive.parser.picture.Converter;
import apidrive.parser.picture.OfficePdfTask.Pages;
import apidrive.parser.picture.PictureFormat;
import apidrive.parser.picture.ThumbnailTask;

/** Returns stored thumbnails, and has a parser process make each missing one when it is first needed. Thread-safe. */
public final class Thumbnails {
    private static final List<Long> SIZES = List.of(96L, 320L, 640L, 1_280L);

    private final Parsers parsers;
    private final ThumbnailStore store;
    private final OfficePdfs officePdfs;
    private final boolean mayRunConverters;

    /** A {@link Converter} runs only in a confined process, unless {@code allowsUnconfinedConverters}. */
    public Thumbnails(Parsers parsers, ThumbnailStore store, OfficePdfs officePdfs,
            boolean allowsUnconfinedConverters) {
        this.parsers = parsers;
        this.store = store;
        this.officePdfs = officePdfs;
        this.mayRunConverters = parsers.isConfined() || allowsUnconfinedConverters;
    }

    /** Whether a file is likely to have a thumbnail, judging by its name, its type and the installed programs. */
    public static boolean isLikely(String name, StoredObject file) {
        return file.size() > 0 && file.label().contentEncoding().isEmpty()
                && PictureFormat.guess(name, file.label().plainType()).filter(PictureFormat::isAvailable).isPresent();
    }

    /** Returns the smallest size of thumbnails that has this many pixels on a side, or else the largest. */
    public static long sizeFor(long pixels) {
        return SIZES.stream().filter(size -> size >= pixels).findFirst().orElse(SIZES.getLast());
    }

    /**
     * Returns the thumbnail of a file; opening it has checked rights and the block list. Throws MALFORMED, BUSY, what
     * a retrieval throws, and UNSUPPORTED_MEDIA_TYPE with a sentence for a person.
     *
     * @param size the maximum width and height in pixels
     */
    public Thumbnail of(OpenFile file, long size, Admission request) {
        if (!SIZES.contains(size)) {
            throw MALFORMED.because("the size of a thumbnail is one of " + SIZES);
        }
        FileSource source = file.object().source();
        try {
            Optional<byte[]> stored = store.find(file.version(), (int) size);
            if (stored.isEmpty()) {
                request.moveTo(RequestClass.HEAVY);
                stored = store.find(file.version(), (int) size);  // another request may have made it meanwhile
            }
            if (stored.isPresent()) {
                return Thumbnail.of(stored.get());
            }
            PictureFormat format = PictureFormat.detect(source).orElseThrow(() -> UNSUPPORTED_MEDIA_TYPE.because(
                    "This file is not a picture, document or video in a format that the server knows"));
            if (format == PictureFormat.OFFICE) {
                FileSource firstPage = FileSource.of(officePdfs.of(file, Pages.FIRST, request));
                return make(file.version(), PictureFormat.PDF, firstPage, (int) size);
            }
            requireConverter(format);
            return make(file.version(), format, source, (int) size);
        } catch (UnreadableFile e) {
            throw UNSUPPORTED_MEDIA_TYPE.because(e.getMessage());
        }
    }

    private Thumbnail make(FileVersion version, PictureFormat format, FileSource source, int side)
            throws UnreadableFile {
        String argument = ThumbnailTask.argument(format, side);
        try {
            Thumbnail thumbnail = Thumbnail.of(parsers.run(ThumbnailTask.class, argument, source));
            store.put(version, side, thumbnail.bytes());
            return thumbnail;
        } catch (UnreadableFile e) {
            store.putFailure(version, e);
            throw e;
        }
    }

    /** These refusals are not stored: they cost little, and a missing program can be installed. */
    private void requireConverter(PictureFormat format) {
        if (!format.isAvailable()) {
            Converter missing = format.converter().orElseThrow();
            throw UNSUPPORTED_MEDIA_TYPE.because("The server needs the program " + missing.program() + " to show "
                    + missing.files());
        }
        if (format.converter().isPresent() && !mayRunConverters) {
            throw UNSUPPORTED_MEDIA_TYPE.because("The server needs a sandbox to show "
                    + format.converter().get().files());
        }
    }
}
