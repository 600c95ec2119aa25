package apidrive.api.files;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Optional;

import apidrive.common.wire.Document;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.rewind.Chart;
import apidrive.directory.files.rewind.Preview;
import apidrive.directory.files.rewind.Preview.Effect;
import apidrive.directory.files.rewind.Rewind;
import apidrive.drive.PastFiles;
import apidrive.http.Answer;

/** Serves the requests with the parameters {@code chart} and {@code rewind}. */
final class RewindRoutes {
    private RewindRoutes() {
    }

    static Answer chart(FileRequest request, PastFiles past) {
        Chart chart = past.chart(folder(request), request.text("chart").isEmpty() ? Optional.empty()
                : Optional.of(request.time("chart")));
        return request.answer(new Document().with("Start", chart.start()).with("Bars", chart.bars().stream()
                .map(bar -> new Document().with("First", bar.first()).with("Last", bar.last())
                        .with("Deleted", bar.deleted()).with("Changed", bar.changed())).toList()));
    }

    /** With a time, answers what a rewind would change. Without, answers how far the last one has got. */
    static Answer get(FileRequest request, PastFiles past) {
        if (request.text("rewind").isEmpty()) {
            return request.answer(status(past.lastRewind(request.path().space())));
        }
        Optional<Effect> only = request.has("only") ? Optional.of(Effect.of(request.text("only"))) : Optional.empty();
        Preview preview = past.preview(folder(request), request.time("rewind"),
                new Preview.Query(only, request.text("after"), request.limit().items()));
        Document counts = new Document();
        preview.counts().forEach((effect, count) -> counts.with(effect.text(), count));
        return request.answer(new Document()
                .with("EarlierPath", preview.earlierPath().map(FilePath::toString).orElse(null)).with("Counts", counts)
                .with("Entries", preview.items().stream().map(item -> new Document()
                        .with("Effect", item.effect().text()).with("Path", item.path())
                        .with("From", item.from().orElse(null))).toList()));
    }

    static Answer start(FileRequest request, PastFiles past) {
        request.allowOnly("rewind");
        Rewind rewind = past.rewind(folder(request), request.time("rewind"));
        return request.answer(rewind.isFinished() ? 200 : 202, status(rewind));
    }

    private static FilePath folder(FileRequest request) {
        if (!request.path().isFolder()) {
            throw MALFORMED.because("only a folder can be rewound, and its path ends in a slash; for a single file, "
                    + "restore one of its versions");
        }
        return request.path();
    }

    private static Document status(Rewind rewind) {
        return new Document().with("Path", rewind.path().toString()).with("NewPath", rewind.newPath().toString())
                .with("Moment", rewind.moment()).with("StartedAt", rewind.startedAt())
                .with("StartedBy", rewind.starter().name()).with("Steps", rewind.steps()).with("Done", rewind.done())
                .with("Skipped", rewind.skipped()).with("IsFinished", rewind.isFinished())
                .with("UndoTo", rewind.undoMoment());
    }
}
