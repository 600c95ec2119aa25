package apidrive.parser;

import java.io.IOException;
import java.nio.channels.SeekableByteChannel;

/** Stands for a decoder that a file has taken over: runs its argument in bash, and returns the output. */
public final class ShellTask implements ParserTask {
    @Override
    public byte[] run(SeekableByteChannel file, String script) throws IOException {
        return new ProcessBuilder("/bin/bash", "-c", script).start().getInputStream().readAllBytes();
    }
}
