package apidrive.api.files;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.wire.Document;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.rewind.Chart;
import apidrive.directory.files.rewind.Preview;
import apidrive.directory.files.rewind.Preview.Effect;
import apidrive.directory.files.rewind.Rewind;
import apidrive.directory.files.rewind.Undo;
import apidrive.drive.PastFiles;
import apidrive.http.Answer;
import apidrive.http.Fields;

/** Serves the requests with the parameters {@code chart} and {@code rewind}. */
final class RewindRoutes {
    private RewindRoutes() {
    }

    static Answer chart(FileRequest request, PastFiles past) {
        Chart chart = past.chart(folder(request), request.text("chart").isEmpty() ? Optional.empty()
                : Optional.of(request.time("chart")));
        return request.answer(withChart(new Document(), chart));
    }

    static Document withChart(Document document, Chart chart) {
        return document.with("Start", chart.start()).with("Bars", chart.bars().stream()
                .map(bar -> new Document().with("First", bar.first()).with("Last", bar.last())
                        .with("Deleted", bar.deleted()).with("Changed", bar.changed())).toList());
    }

    /** With a time, answers what a rewind would change. Without, answers how far the last one has got. */
    static Answer get(FileRequest request, PastFiles past) {
        if (request.text("rewind").isEmpty()) {
            return request.answer(status(past.lastRewind(request.path().space())));
        }
        Optional<Effect> only = request.has("only") ? Optional.of(Effect.of(request.text("only"))) : Optional.empty();
        Preview preview = past.preview(folder(request), request.time("rewind"), undo(request),
                new Preview.Query(only, request.text("after"), request.limit().items()));
        Document counts = new Document();
        preview.counts().forEach((effect, count) -> counts.with(effect.text(), count));
        return request.answer(new Document()
                .with("EarlierPath", preview.earlierPath().map(FilePath::toString).orElse(null)).with("Counts", counts)
                .with("Entries", preview.items().stream().map(item -> new Document()
                        .with("Effect", item.effect().text()).with("Id", Long.toString(item.id()))
                        .with("Path", item.path()).with("From", item.from().orElse(null))).toList()));
    }

    static Answer start(FileRequest request, PastFiles past) {
        request.allowOnly("rewind", "by", "also");
        Rewind rewind = past.rewind(folder(request), request.time("rewind"), undo(request));
        return request.answer(rewind.isFinished() ? 200 : 202, status(rewind));
    }

    /** Never empty if the request has one of the parameters: a rewind would take back the work of all. */
    private static Optional<Undo> undo(FileRequest request) {
        if (!request.has("by") && !request.has("also")) {
            return Optional.empty();
        }
        if (request.text("by").isEmpty()) {
            throw MALFORMED.because("by must name the person, device, key or link whose changes you want to undo");
        }
        boolean isAll = request.text("also").equals("all");
        Set<Long> chosen = Stream.of(request.text("also").split(",")).filter(id -> !isAll && !id.isEmpty())
                .map(id -> Fields.count("also", id)).collect(Collectors.toSet());
        return Optional.of(new Undo(request.text("by"), chosen, isAll));
    }

    private static FilePath folder(FileRequest request) {
        if (!request.path().isFolder()) {
            throw MALFORMED.because("only a folder can be rewound, and its path ends in a slash; for a single file, "
                    + "restore one of its versions");
        }
        return request.path();
    }

    private static Document status(Rewind rewind) {
        return new Document().with("Id", rewind.id().toString())
                .with("By", rewind.undone().map(UUID::toString).orElse(null))
                .with("Path", rewind.path().toString()).with("NewPath", rewind.newPath().toString())
                .with("Moment", rewind.moment()).with("StartedAt", rewind.startedAt())
                .with("StartedBy", rewind.starter().name()).with("Steps", rewind.steps()).with("Done", rewind.done())
                .with("Skipped", rewind.skipped()).with("IsFinished", rewind.isFinished())
                .with("UndoTo", rewind.undoMoment());
    }
}
