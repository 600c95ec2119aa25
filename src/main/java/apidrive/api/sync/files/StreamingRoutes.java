package apidrive.api.sync.files;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import java.util.Map;

import apidrive.api.dav.OneFile;
import apidrive.api.sync.FileIds;
import apidrive.api.sync.SyncCall;
import apidrive.api.sync.SyncRoutes;
import apidrive.api.sync.ocs.Ocs;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.directory.people.credential.FileAddresses;
import apidrive.directory.protocols.sync.PersonalTree;
import apidrive.directory.protocols.sync.TreeEntry;
import apidrive.http.Answer;
import apidrive.http.form.Form;
import com.google.common.primitives.Longs;

/** Gives a phone the address from which its media player reads a file without a password. */
public record StreamingRoutes(Database database, FileAddresses addresses) implements SyncRoutes {
    @Override
    public Map<String, Route> routes() {
        return Map.of("/ocs/apps/dav/api/v1/direct", this::create);
    }

    private Answer create(SyncCall call) {
        call.requireMethod("POST");
        PersonalTree tree = new PersonalTree(database, call.caller());
        TreeEntry file = Form.read(call.http()).text("fileId").or(() -> Form.query(call.http()).text("fileId"))
                .map(FileIds::withoutDrive).map(Longs::tryParse).flatMap(tree::findById)
                .orElseThrow(() -> FILE_NOT_FOUND.because("there is no file with this fileId"));
        FileAddresses.Created address = addresses.create(file.resource().path(), tree.caller(), false);
        return Ocs.ok(new Document().with("url", OneFile.url(call.driveUrl(), address)), call.http());
    }
}
