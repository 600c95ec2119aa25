package apidrive.drive.upload;

import java.io.IOException;
import java.io.InputStream;

import apidrive.common.wire.BulkFilter;
import apidrive.directory.history.Quota;

/** Ends an upload of unknown length with QUOTA_EXCEEDED as soon as it is too large, before it fills the disks. */
final class QuotaStream extends BulkFilter {
    private long room;

    QuotaStream(InputStream in, long room) {
        super(in);
        this.room = room;
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        int read = in.read(into, offset, length);
        room -= Math.max(0, read);
        if (room < 0) {
            throw Quota.exceeded();
        }
        return read;
    }
}
