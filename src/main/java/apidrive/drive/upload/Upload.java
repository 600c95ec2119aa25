package apidrive.drive.upload;

import java.io.InputStream;
import java.util.Map;

import apidrive.common.tree.Label;
import apidrive.directory.files.version.FileStat;
import apidrive.object.write.UploadPreconditions;

/**
 * What a client sends to be stored as a file.
 *
 * @param bytes     first read after all early checks have passed
 * @param length    number of bytes; -1 if it is not known
 * @param condition condition on the bytes, such as their hash
 */
public record Upload(InputStream bytes, long length, Label label, Map<String, String> metadata,
        UploadPreconditions condition, FileStat stat) {
    /** An upload without a date and an executable bit. */
    public Upload(InputStream bytes, long length, Label label, Map<String, String> metadata,
            UploadPreconditions condition) {
        this(bytes, length, label, metadata, condition, FileStat.NONE);
    }

    /** An upload without a condition on its bytes. */
    public Upload(InputStream bytes, long length, Label label, Map<String, String> metadata) {
        this(bytes, length, label, metadata, UploadPreconditions.NONE);
    }
}
