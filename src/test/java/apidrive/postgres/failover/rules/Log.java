package apidrive.postgres.failover.rules;

/** The first {@code end} bytes of a write-ahead log. Each promotion begins a fork, which only that server writes. */
record Log(Fork fork, long end) {
    static final Log INITIAL = new Log(new Fork(null, -1), 100);

    /** Forks are compared by identity: two servers can begin different ones at the same position. */
    static final class Fork {
        private final Fork parent;
        private final long start;

        private Fork(Fork parent, long start) {
            this.parent = parent;
            this.start = start;
        }
    }

    Log forked() {
        return new Log(new Fork(writerOf(end), end), end + 1);
    }

    Log upTo(long position) {
        return new Log(fork, position);
    }

    boolean isPrefixOf(Log other) {
        return other != null && end <= other.end && writerOf(end) == other.writerOf(end);
    }

    private Fork writerOf(long position) {
        Fork writer = fork;
        while (writer.start >= position) {
            writer = writer.parent;
        }
        return writer;
    }
}
