package apidrive.parser;

import java.io.IOException;
import java.nio.channels.SeekableByteChannel;

/**
 * Work on an untrusted file, which runs in a parser process. An implementation is a public class with a public
 * constructor without parameters. It can use only the libraries that {@link ParserCommand} lists.
 */
public interface ParserTask {
    int MAX_RESULT_BYTES = 8 << 20;

    /**
     * Returns the result, of at most {@link #MAX_RESULT_BYTES}. Throws {@link UnreadableFile} to give a reason why
     * there is none, and BUSY if the failure is not the file's fault. Any other exception means a damaged file.
     */
    byte[] run(SeekableByteChannel file, String argument) throws IOException;
}
