package apidrive.legacy.cloudstrype.files;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.PRECONDITION_FAILED;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.PageLimit;
import apidrive.common.wire.Document;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.protocols.legacy.EntryDetails;
import apidrive.http.Answer;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.Input;
import apidrive.legacy.cloudstrype.Route;

/** The first generation's directories and files, by path or uid. */
record EntryRoutes(FilesParts parts, Locator locator, FileBytes transfers) {
    List<Route> routes() {
        return List.of(
                Route.of("GET", Locator.FOLDER, this::list),
                Route.of("POST", Locator.FOLDER, this::createFolder),
                Route.of("GET", Locator.FILE, call -> describe(call, locator.path(call))),
                Route.of("DELETE", Locator.FILE, this::deleteFile),
                Route.of("GET", Locator.FILE + "/data",
                        call -> transfers.download(call, locator.path(call), Optional.empty())),
                Route.of("POST", Locator.FILE + "/data", this::upload),
                Route.of("GET", Locator.FILE + "/data/(\\w+)", this::downloadVersion),
                Route.of("POST", Locator.ENTRY + "/(move|copy)", this::moveOrCopy));
    }

    private Answer list(Call call) {
        FilePath folder = locator.path(call);
        return call.ok(new Document().with("info", EntryDocuments.of(parts.catalog().get(folder, call.caller())))
                .with("dirs", locator.children(call, folder, true, PageLimit.STREAMED).map(EntryDocuments::of))
                .with("files", locator.children(call, folder, false, PageLimit.STREAMED).map(EntryDocuments::of)));
    }

    private Answer createFolder(Call call) {
        FilePath folder = locator.requireUnambiguous(call, locator.path(call));
        parts.drive(call).createFolder(folder);
        return describe(call, folder);
    }

    /** Deletes a file permanently, unless another file has taken its path since its uid was resolved. */
    private Answer deleteFile(Call call) {
        EntryDetails file = locator.entry(call);
        parts.drive(call).delete(file.path(), current -> {
            if (!current.orElseThrow().object().equals(file.current().object())) {
                throw PRECONDITION_FAILED.because("the file has just been changed; try again");
            }
        }, false);
        return Answer.of(200);
    }

    private Answer upload(Call call) throws IOException {
        FilePath file = locator.requireUnambiguous(call, locator.path(call));
        return call.ok(EntryDocuments.of(transfers.upload(call, file, UploadBody.multipart(call))));
    }

    private Answer downloadVersion(Call call) {
        EntryDetails file = locator.entry(call);
        FileVersion version = file.versions().filter(one -> Uids.of(file.id(), one).equals(call.group(4)))
                .findFirst().orElseThrow(() -> FILE_NOT_FOUND.because("the file has no version with this uid"));
        return transfers.download(call, file.path(), Optional.of(version.number()));
    }

    private Answer moveOrCopy(Call call) throws IOException {
        FilePath from = locator.path(call);
        Input input = Input.of(call);
        FilePath to = locator.requireUnambiguous(call,
                from.destination(Locator.parse(from.space(), input.required("path"))));
        boolean isOverwrite = input.flag("overwrite").orElse(false);
        return describe(call, call.group(4).equals("move")
                ? parts.drive(call).move(from, to, Precondition.NONE, isOverwrite)
                : parts.drive(call).copy(from, Optional.empty(), to, Precondition.NONE, isOverwrite));
    }

    private Answer describe(Call call, FilePath path) {
        return call.ok(EntryDocuments.of(parts.catalog().get(path, call.caller())));
    }
}
