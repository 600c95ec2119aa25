package apidrive.directory.features.webhook;

/**
 * The place of an event in the log of a space.
 *
 * @param epoch    of the directory. After a restore, the same positions are used again
 * @param position of the row, from 1
 * @param event    number of the event among those of the row, from 0
 */
public record Cursor(long epoch, long position, int event) {
    /** The first event of another row. */
    Cursor atRow(long other) {
        return new Cursor(epoch, other, 0);
    }

    Cursor next() {
        return new Cursor(epoch, position, event + 1);
    }

    /** S3's sequencer: hexadecimal digits that are greater for each later event. */
    String sequencer() {
        return "%08X%016X%08X".formatted(epoch, position, event);
    }
}
