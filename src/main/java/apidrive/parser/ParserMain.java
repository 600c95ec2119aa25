package apidrive.parser;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.logging.LogManager;
import javax.imageio.ImageIO;

import apidrive.common.job.Threads;
import apidrive.common.problem.ProblemException;

/** The program of a parser process: runs one task after the other. Any {@link Error} ends it. */
public final class ParserMain {
    private static final Duration NODE_CHECK_INTERVAL = Duration.ofSeconds(1);

    private final DataInputStream fromNode = new DataInputStream(System.in);
    private final DataOutputStream toNode = new DataOutputStream(new BufferedOutputStream(System.out));

    private ParserMain() {
    }

    /** The only argument is the path of the {@link ScratchFolder}. */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        ScratchFolder folder = new ScratchFolder(Path.of(arguments[0]));
        ParserMain program = new ParserMain();
        System.setOut(System.err);  // a library that prints must not disturb the messages
        LogManager.getLogManager().reset();
        ImageIO.setUseCache(false);  // the cache is a temporary file
        Optional<ProcessHandle> node = ProcessHandle.current().parent();
        Threads.start("node-check", () -> {
            while (ProcessHandle.current().parent().equals(node)) {
                Threads.sleep(NODE_CHECK_INTERVAL);
            }
            exit(folder);
        });
        try {
            while (true) {
                long heapBytes = Runtime.getRuntime().totalMemory();
                program.runNextTask();
                if (Runtime.getRuntime().totalMemory() > heapBytes) {
                    System.gc();  // otherwise the pixels of earlier photos would fill the whole heap
                }
            }
        } finally {
            exit(folder);
        }
    }

    private static void exit(ScratchFolder folder) {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        folder.close();
        Runtime.getRuntime().halt(1);
    }

    private void runNextTask() throws IOException, ReflectiveOperationException {
        ParserTask task =
                Class.forName(fromNode.readUTF()).asSubclass(ParserTask.class).getConstructor().newInstance();
        String argument = fromNode.readUTF();
        long size = fromNode.readLong();
        Message.STARTED.writeTo(toNode);
        toNode.flush();
        try (RemoteFile file = new RemoteFile(size, fromNode, toNode)) {
            byte[] result = task.run(file, argument);
            Message.RESULT.writeTo(toNode);
            toNode.writeInt(result.length);
            toNode.write(result);
        } catch (UnreadableFile e) {
            send(Message.UNREADABLE, e.getMessage());
        } catch (ProblemException | UnsatisfiedLinkError | NoClassDefFoundError e) {
            send(Message.UNAVAILABLE, e.toString());
        } catch (IOException | RuntimeException _) {
            send(Message.UNREADABLE, UnreadableFile.damaged().getMessage());
        }
        toNode.flush();
    }

    private void send(Message failure, String reason) throws IOException {
        failure.writeTo(toNode);
        toNode.writeUTF(reason);
    }
}
