package apidrive.directory.features.search;

import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.sql.PageLimit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.index.words.Passage;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.lookup.PathDetails;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathState;
import apidrive.directory.files.version.FileVersion;

/** A file or folder that was found. It has a passage if it was found by its contents. */
public record Match(FilePath path, Entry entry, Optional<Passage> passage) {
    static Match of(PathDetails details, Optional<Passage> passage) {
        PathLookup.Found found = details.state().found();
        Optional<FileVersion> version = details.state().current().map(PathState.Current::version);
        return new Match(found.path(),
                new Entry(found.last(), found.path().name(), details.storedAt(), version, details.shownTotal()),
                passage);
    }

    /** The {@linkplain PageLimit#bytes(String) bytes} of its texts, with the metadata that it holds in memory. */
    int textBytes() {
        Stream<String> shown = passage.stream().flatMap(found -> found.parts().stream()).map(Passage.Part::text);
        Stream<String> held = entry.version().stream().flatMap(file -> file.metadata().entrySet().stream())
                .map(Object::toString);
        return path.pageBytes() + entry.textBytes()
                + Stream.concat(shown, held).mapToInt(text -> PageLimit.STRING_BYTES + PageLimit.bytes(text)).sum();
    }
}
