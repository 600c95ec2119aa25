package apidrive.client.drive;

import java.io.IOException;
import java.util.NavigableMap;
import java.util.Optional;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Report;
import apidrive.client.cli.Table;
import apidrive.client.transfer.TransferOptions;
import apidrive.wire.Document;

/** Makes a target folder equal to a source folder: lists both, copies what differs, and deletes last. */
final class FolderSync<S, T> {
    /** What the user asks for. The folders are as the user wrote them, and serve only for messages. */
    record Request(String source, String target, boolean isDelete, boolean isDryRun) {
    }

    private final SyncDirection<S, T> direction;
    private final Request request;
    private final TransferOptions transfer;
    private final Report report;
    private final CopyTasks tasks = new CopyTasks();

    FolderSync(SyncDirection<S, T> direction, Request request, TransferOptions transfer, Report report) {
        this.direction = direction;
        this.request = request;
        this.transfer = transfer;
        this.report = report;
    }

    void run() throws IOException, InterruptedException {
        NavigableMap<String, S> source = direction.listSource();
        NavigableMap<String, T> target = direction.listTarget();
        WindowsNames windows = new WindowsNames();
        for (String path : source.keySet()) {
            windows.check(path).ifPresent(reason ->
                    transfer.note(Table.printable("warning: Windows cannot store " + path + ": " + reason)));
            if (!path.isEmpty() && !path.endsWith("/")) {
                report.attempt(inSource(path), () ->
                        addFile(path, source.get(path), Optional.ofNullable(target.get(path))));
            } else if (LocalFile.isEmptyFolder(source, path) && !target.containsKey(path)) {
                addFolder(path, source.get(path));
            }
        }
        tasks.run("sync", transfer, report);
        target.keySet().removeIf(path -> source.containsKey(path) || ConflictCopy.matches(path));
        if (request.isDelete() && !target.isEmpty()) {
            deleteAll(target);
        }
    }

    private void addFile(String path, S file, Optional<T> existing) throws IOException {
        if (!request.isDryRun()) {
            tasks.add(inSource(path), inTarget(path), direction.size(file),
                    progress -> direction.copy(path, file, existing, progress));
        } else if (existing.isEmpty() || !direction.hasSameBytes(file, existing.get())) {
            reportPlanned(existing.isEmpty() ? "add" : "replace", path);
        }
    }

    private void addFolder(String path, S folder) {
        if (request.isDryRun()) {
            reportPlanned("add", path);
            return;
        }
        tasks.add(inSource(path), inTarget(path), 0, progress -> {
            direction.createFolder(path, folder);
            return true;
        });
    }

    private void deleteAll(NavigableMap<String, T> extra) throws IOException, InterruptedException {
        requireNoFailure();
        NavigableMap<String, S> source = direction.listSource();  // the first listing may be hours old
        requireNoFailure();
        if (LocalFile.isEmptyFolder(source, "")) {  // such as a disk that is not mounted
            throw new CommandFailure(ExitCode.FAILED, "nothing was deleted, because the source is empty; "
                    + "to empty the target, use rm");
        }
        for (String path : extra.descendingKeySet()) {  // a folder comes after its contents
            if (!source.containsKey(path)) {
                report.attempt(inTarget(path), () -> delete(path, extra.get(path)));
            }
        }
    }

    private void requireNoFailure() {
        if (report.hasFailures()) {
            throw new CommandFailure(ExitCode.INCOMPLETE, "nothing was deleted, because of the errors above");
        }
    }

    private void delete(String path, T existing) throws IOException, InterruptedException {
        if (!direction.isDeletable(path, existing)) {
            return;
        }
        if (request.isDryRun()) {
            reportPlanned("delete", path);
        } else if (direction.delete(path, existing)) {
            report.addResult(new Document().with("Target", inTarget(path)).with("Deleted", true),
                    "deleted " + Table.printable(inTarget(path)), ExitCode.DONE);
        }
    }

    private void reportPlanned(String action, String path) {
        report.addResult(new Document().with("Target", inTarget(path)).with("Planned", action),
                "would " + action + " " + Table.printable(inTarget(path)), ExitCode.DONE);
    }

    private String inSource(String path) {
        return join(request.source(), path);
    }

    private String inTarget(String path) {
        return join(request.target(), path);
    }

    private static String join(String folder, String path) {
        return folder + (folder.endsWith("/") ? "" : "/") + path;
    }
}
