package apidrive.http;

import apidrive.common.gate.Admission;
import apidrive.common.tree.StoredObject;
import apidrive.directory.base.right.Caller;
import apidrive.drive.Drive;
import apidrive.drive.Services;
import apidrive.drive.upload.UploadLimit;
import apidrive.http.limit.UploadRateLimit;
import apidrive.object.read.OpenObject;
import jakarta.servlet.http.HttpServletRequest;

/** Gives each request its {@link Drive}. Thread-safe. */
public final class Drives {
    private final Services services;
    private final UploadRateLimit rateLimit;

    public Drives(Services services, UploadRateLimit rateLimit) {
        this.services = services;
        this.rateLimit = rateLimit;
    }

    /** Returns the caller's drive. What a stranger stores counts against the rate limit of its address. */
    public Drive of(Caller caller, HttpServletRequest request) {
        return new Drive(services, caller, rateLimit.of(request, caller.owner()), RequestScope.admission(request));
    }

    /** Returns the drive of an administrator, for work that outlasts its request. */
    public Drive withoutRateLimit(Caller caller) {
        return new Drive(services, caller, UploadLimit.NONE, Admission.NONE);
    }

    /** Returns the caller's drive for reading and deleting; a write throws IllegalStateException. */
    public Drive withoutUploads(Caller caller) {
        return new Drive(services, caller, UploadLimit.NO_UPLOADS, Admission.NONE);
    }

    /** Opens a public object that was found by {@code hash}; the hash is verified before the last bytes are sent. */
    public OpenObject openPublic(StoredObject object, String hash) {
        return services.reader().open(object, hash);
    }
}
