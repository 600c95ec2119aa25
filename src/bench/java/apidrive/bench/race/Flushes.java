package apidrive.bench.race;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

import apidrive.bench.client.BucketClient;
import apidrive.bench.client.Payload;
import apidrive.bench.measure.Markdown;
import apidrive.bench.race.Workload.Access;
import apidrive.bench.server.Programs;
import apidrive.bench.server.ServerProcess;

/** Counts with strace how often an entrant flushes while one client stores small files. */
final class Flushes {
    static final String NAME = "flushes";
    private static final String PROGRAM = "strace";
    private static final int PUTS = 20;
    private static final long POLL_MILLIS = 100;
    private static final Pattern FLUSH = Pattern.compile("\\b(fsync|fdatasync|msync|syncfs)\\(|\\bO_D?SYNC\\b");

    private Flushes() {
    }

    /** Returns the flushes per PUT, with those of background work, or the reason why they are unknown. */
    static String perPut(Entrant entrant) throws Exception {
        if (!Programs.isOnPath(PROGRAM)) {
            return "strace is not on the PATH";
        }
        Path trace = entrant.folder.resolve("trace");
        Path messages = entrant.folder.resolve("trace-messages");
        List<String> command = new ArrayList<>(
                List.of(PROGRAM, "-f", "-o", trace.toString(), "-e", "trace=fsync,fdatasync,msync,syncfs,openat"));
        List<Long> processes = entrant.processIds();
        processes.forEach(process -> command.add("-p" + process));
        try (BucketClient files = new BucketClient(entrant.bucket(Access.S3, 0), 4 * Payload.KIB);
             ServerProcess strace = new ServerProcess(messages, Map.of(), command)) {
            // strace writes a line for each process, whether it could attach to it or not.
            while (Files.readAllLines(messages).size() < processes.size()
                    && ProcessHandle.of(strace.pid()).isPresent()) {
                Thread.sleep(POLL_MILLIS);
            }
            if (!Files.readString(messages).contains(" attached")) {
                return "strace may not attach";
            }
            for (int put = 0; put < PUTS; put++) {
                files.put(NAME + "/" + put, ThreadLocalRandom.current().nextLong());
            }
        }
        return Markdown.format("%.1f", (double) FLUSH.matcher(Files.readString(trace)).results().count() / PUTS);
    }
}
