package apidrive.drive;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.common.gate.Admission;
import apidrive.common.gate.RequestClass;
import apidrive.common.sql.Page;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.listing.Listing;
import apidrive.directory.files.log.LoggedChange;
import apidrive.directory.files.rewind.Chart;
import apidrive.directory.files.rewind.LogActors;
import apidrive.directory.files.rewind.Preview;
import apidrive.directory.files.rewind.Rewind;
import apidrive.directory.files.rewind.Rewinds;
import apidrive.directory.files.rewind.Undo;
import apidrive.directory.files.version.FileVersion;

/**
 * The earlier states of private spaces, for one caller. A path with a moment is the path of that moment. Methods throw
 * the errors of {@link Rewinds}. Immutable.
 */
public final class PastFiles {
    private final Services services;
    private final Caller caller;
    private final Admission admission;

    PastFiles(Services services, Caller caller, Admission admission) {
        this.services = services;
        this.caller = caller;
        this.admission = admission;
    }

    /** Returns one page of a folder as it was, in the order of names. */
    public Page<Entry> list(FilePath folder, Instant moment, Listing.Query query) {
        return services.rewinds().list(folder, moment, caller, query);
    }

    /** Opens the version that a file had. */
    public OpenFile open(FilePath file, Instant moment) {
        FileVersion found = services.rewinds().open(file, moment, caller);
        return new OpenFile(found, services.open(file, found, caller, admission));
    }

    /** Returns the path that the entry with this {@linkplain Entry#id id} had, at or below {@code within}. */
    public FilePath path(FilePath within, long id, Instant moment) {
        return services.rewinds().path(within, id, moment, caller);
    }

    /** Counts the changes of a folder by the hour, or those of the day that begins at {@code day} by the minute. */
    public Chart chart(FilePath folder, Optional<Instant> day) {
        return services.rewinds().chart(folder, day, caller);
    }

    /** Returns what {@link #rewind} would change. */
    public Preview preview(FilePath folder, Instant moment, Optional<Undo> undo, Preview.Query query) {
        admission.moveTo(RequestClass.HEAVY);
        return undo.isPresent() ? services.rewinds().previewUndo(folder, moment, undo.get(), caller, query)
                : services.rewinds().preview(folder, moment, caller, query);
    }

    /** Begins to rewind a folder, or with {@code undo} only what one actor has changed in it. */
    public Rewind rewind(FilePath folder, Instant moment, Optional<Undo> undo) {
        admission.moveTo(RequestClass.HEAVY);
        return undo.isPresent() ? services.rewinds().startUndo(folder, moment, undo.get(), caller)
                : services.rewinds().start(folder, moment, caller);
    }

    /** Describes the actors that the caller may undo in these rows of a space's log. */
    public LogActors actorsOf(String space, List<LoggedChange> rows) {
        return services.rewinds().actorsOf(space, rows, caller);
    }

    /** Returns the running or last rewind of a space. Throws NOT_FOUND if there has been none. */
    public Rewind lastRewind(String space) {
        return services.rewinds().last(space, caller);
    }
}
