package apidrive.parser;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ProtocolException;

/**
 * What a parser process writes to its standard output: a byte that is the ordinal, and the data of the message. The
 * node begins each file with the class name of the task, the argument, and the size of the file.
 */
enum Message {
    /** The task begins. A process that ends before this message has not seen the file. */
    STARTED,
    /** Has the offset of a block. The node answers with {@link #BLOCK_BYTES}, or with the rest of the file. */
    READ,
    /** Has the length and the bytes of the result. */
    RESULT,
    /** Has the reason of an {@link UnreadableFile}. */
    UNREADABLE,
    /** Has the reason of a failure that is not the file's fault. */
    UNAVAILABLE;

    /** Eight chunks, which a node retrieves at the same time. */
    static final int BLOCK_BYTES = 512 << 10;

    static Message readFrom(DataInputStream in) throws IOException {
        int ordinal = in.readUnsignedByte();
        if (ordinal >= values().length) {
            throw new ProtocolException("unknown message");
        }
        return values()[ordinal];
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeByte(ordinal());
    }
}
