package apidrive.client.files.sync;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;

import apidrive.client.chunks.TransferOptions;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Report;
import apidrive.client.cli.Table;
import apidrive.client.files.copy.CopyTasks;
import apidrive.client.files.copy.LocalFile;
import apidrive.common.wire.Document;

/**
 * Makes a target folder equal to a source folder: lists both, copies what differs, and deletes last. Overwrites and
 * deletes only bytes that an earlier sync saw on both sides.
 */
final class FolderSync<S, T> {
    /** What the user asks for. The folders are as the user wrote them, and serve only for messages. */
    record Request(String source, String target, Exclusions excluded, boolean isDelete, boolean isMassDeleteAllowed,
            boolean isDryRun) {
    }

    private final SyncDirection<S, T> direction;
    private final SyncState state;
    private final FileSync<S, T> fileSync;
    private final Request request;
    private final TransferOptions transfer;
    private final Report report;
    private final CopyTasks tasks = new CopyTasks();

    FolderSync(SyncDirection<S, T> direction, SyncState state, Request request, TransferOptions transfer,
            Report report) {
        this.direction = direction;
        this.state = state;
        this.fileSync = new FileSync<>(direction, state);
        this.request = request;
        this.transfer = transfer;
        this.report = report;
    }

    void run() throws IOException, InterruptedException {
        NavigableMap<String, S> source = direction.listSource(request.excluded());
        NavigableMap<String, T> target = direction.listTarget(request.excluded());
        if (!report.hasFailures()) {  // an incomplete listing does not show that a file is gone
            state.retain(path -> source.containsKey(path) || target.containsKey(path)
                    || request.excluded().contains(path));
        }
        Optional<CommandFailure> refusal = checkDeletions(source, target);
        if (refusal.isPresent() && !request.isDryRun()) {  // a dry run first shows what would be deleted
            throw refusal.get();
        }
        copyAll(source, target);
        target.keySet().removeIf(path -> source.containsKey(path) || ConflictCopy.matches(path));
        removePartialFiles(target);
        if (request.isDelete() && !target.isEmpty()) {
            deleteAll(target);
        }
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    /**
     * Returns a failure if more than half of the target's synced files would be deleted. This must precede the copies:
     * otherwise the files of a wrong disk would count as synced, and the next run would pass the check.
     */
    private Optional<CommandFailure> checkDeletions(NavigableMap<String, S> source, NavigableMap<String, T> target) {
        if (!request.isDelete() || request.isMassDeleteAllowed()) {
            return Optional.empty();
        }
        List<String> synced = target.keySet().stream()
                .filter(path -> isFile(path) && state.contains(path) && !ConflictCopy.matches(path)).toList();
        long missing = synced.stream().filter(path -> !source.containsKey(path)).count();
        if (missing <= synced.size() / 2) {
            return Optional.empty();
        }
        return Optional.of(LocalFile.isEmptyFolder(source, "") ? emptySource() : new CommandFailure(ExitCode.FAILED,
                "nothing was changed, because " + missing + " of " + synced.size() + " synced files would be deleted; "
                + "check the source, and add --allow-mass-delete to go on"));
    }

    private void copyAll(NavigableMap<String, S> source, NavigableMap<String, T> target)
            throws IOException, InterruptedException {
        WindowsNames windows = new WindowsNames();
        for (String path : source.keySet()) {
            windows.check(path).ifPresent(reason ->
                    transfer.note(Table.printable("warning: Windows cannot store " + path + ": " + reason)));
            if (isFile(path)) {
                report.attempt(inSource(path), () ->
                        addFile(path, source.get(path), Optional.ofNullable(target.get(path))));
            } else {
                state.putFolder(path);
                if (LocalFile.isEmptyFolder(source, path) && !target.containsKey(path)) {
                    addFolder(path, source.get(path));
                }
            }
        }
        tasks.run("sync", transfer, report);
    }

    private void addFile(String path, S file, Optional<T> existing) throws IOException, InterruptedException {
        if (!request.isDryRun()) {
            tasks.add(inSource(path), inTarget(path), direction.size(file),
                    progress -> fileSync.run(path, file, existing, progress));
            return;
        }
        FileSync.Action action = fileSync.plan(path, file, existing);
        if (action != FileSync.Action.NONE) {
            reportPlanned(action.name().toLowerCase(Locale.ROOT), path);
        }
    }

    private void addFolder(String path, S folder) {
        if (request.isDryRun()) {
            reportPlanned("add", path);
            return;
        }
        tasks.add(inSource(path), inTarget(path), 0, _ -> {
            direction.createFolder(path, folder);
            return true;
        });
    }

    /** Removes partial files from the listing. Also deletes them, unless a failed copy may still resume from one. */
    private void removePartialFiles(NavigableMap<String, T> extra) throws InterruptedException {
        for (String path : extra.keySet()) {
            if (direction.isPartial(extra.get(path)) && !request.isDryRun() && !report.hasFailures()) {
                report.attempt(inTarget(path), () -> direction.delete(path, extra.get(path)));
            }
        }
        extra.values().removeIf(direction::isPartial);
    }

    private void deleteAll(NavigableMap<String, T> extra) throws IOException, InterruptedException {
        requireNoFailure();
        NavigableMap<String, S> source = direction.listSource(request.excluded());  // the first may be hours old
        requireNoFailure();
        if (LocalFile.isEmptyFolder(source, "")) {  // such as a disk that is not mounted
            throw emptySource();
        }
        for (String path : extra.descendingKeySet()) {  // a folder comes after its contents
            if (!source.containsKey(path) && !request.excluded().contains(path)) {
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
        boolean wasSynced = state.wasFolderSynced(path);
        if (isFile(path)) {
            Optional<Fingerprint> bytes = direction.targetBytes(existing);
            if (bytes.isEmpty()) {
                return;
            }
            state.recoverTarget(path, bytes.get());
            wasSynced = state.wasSynced(path, bytes.get());
        }
        if (!wasSynced) {
            throw FileSync.changedInTarget();
        }
        if (request.isDryRun()) {
            reportPlanned("delete", path);
        } else if (direction.delete(path, existing)) {
            state.remove(path);
            report.addResult(new Document().with("Target", inTarget(path)).with("Deleted", true),
                    "deleted " + Table.printable(inTarget(path)), ExitCode.DONE);
        }
    }

    private static boolean isFile(String path) {
        return !path.isEmpty() && !path.endsWith("/");
    }

    private static CommandFailure emptySource() {
        return new CommandFailure(ExitCode.FAILED, "nothing was deleted, because the source is empty; "
                + "to empty the target, use rm");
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
