package apidrive.app.cost;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;

/** The work of all threads during one request, except that of the client, of jobs and of the connection pools. */
final class Recording {
    private static final Pattern BACKGROUND = Pattern.compile("apidrive-(job|piece|directory|warm-up)|.*connection.*");

    private static volatile Recording current;

    private final Thread client = Thread.currentThread();
    private final List<Transaction> transactions = new CopyOnWriteArrayList<>();
    private final Map<String, Long> hashedBytes = new ConcurrentSkipListMap<>();

    private Recording() {
    }

    static Recording of(Runnable request) {
        Recording recording = new Recording();
        current = recording;
        try {
            request.run();
        } finally {
            current = null;
        }
        return recording;
    }

    static void add(Transaction transaction) {
        Recording recording = current;
        if (recording != null && recording.isForRequest()) {
            recording.transactions.add(transaction);
        }
    }

    static void addHashed(String algorithm, long bytes) {
        Recording recording = current;
        if (recording != null && recording.isForRequest()) {
            recording.hashedBytes.merge(algorithm, bytes, Long::sum);
        }
    }

    List<Transaction> transactions() {
        return transactions;
    }

    /** By the name of the algorithm. */
    Map<String, Long> hashedBytes() {
        return hashedBytes;
    }

    private boolean isForRequest() {
        Thread thread = Thread.currentThread();
        return thread != client && !BACKGROUND.matcher(thread.getName()).matches();
    }
}
