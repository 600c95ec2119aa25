package apidrive.postgres.failover.rules;

/** What is known about the pages of one copy of the directory: those of its tables and indexes. */
public enum Pages {
    /** They have not all been read since the copy's PostgreSQL started, or not lately. */
    UNVERIFIED,
    /** All of them have matched their checksums lately. */
    VERIFIED,
    /** One is damaged. The write-ahead log has checksums of its own, so the copy can still confirm commits. */
    DAMAGED
}
