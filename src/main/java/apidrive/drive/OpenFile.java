package apidrive.drive;

import apidrive.directory.files.version.FileVersion;
import apidrive.object.read.OpenObject;

/** A version of a file, and its bytes. It holds no resources until a range is opened. */
public record OpenFile(FileVersion version, OpenObject object) {
}
