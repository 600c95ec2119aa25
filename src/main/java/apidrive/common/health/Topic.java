package apidrive.common.health;

import apidrive.common.text.LowerCase;

/** What the checks of a drive's health are about. Causes come before their consequences, and are shown first. */
public enum Topic {
    DIRECTORY(Scope.NETWORK, "the directory", "directory unavailable"),
    DISK(Scope.SERVER, "the disk", "disk full or nearly full"),
    SLOTS(Scope.SERVER, "the free slots", "server full or nearly full"),
    SERVERS(Scope.NETWORK, "the servers", "server away"),
    REPORTS(Scope.NETWORK, "the other servers", "server not checked"),
    DIRECTORY_PAGES(Scope.NETWORK, "the pages of the directory", "damaged directory"),
    CHUNK_PAGES(Scope.SERVER, "the pages of the chunk database", "damaged chunk database"),
    CHUNKS(Scope.SERVER, "the chunks", "damaged data"),
    SMALL_FILES(Scope.DIRECTORY, "the small files", "damaged small files"),
    RESTORED_FILES(Scope.DIRECTORY, "the restored files", "restored files incomplete"),
    COPIES(Scope.SERVER, "the copies of chunks", "copies missing"),
    DIRECTORY_SERVER(Scope.SERVER, "the copy of the directory", "a copy of the database does not work"),
    OBJECT_STORE(Scope.DIRECTORY, "the object store", "object store failing"),
    SERVER_PIECES(Scope.DIRECTORY, "the pieces on servers", "pieces missing on servers"),
    PIECES(Scope.DIRECTORY, "the pieces in stores", "pieces missing"),
    STORES(Scope.DIRECTORY, "the stores", "store failing"),
    NAMES(Scope.DIRECTORY, "the copies of folders and accounts", "folders and accounts at risk"),
    CLOCK(Scope.DIRECTORY, "the clock", "clock has jumped"),
    DUMP(Scope.DIRECTORY, "the dumps of the directory", "no current dump"),
    JOBS(Scope.SERVER, "the jobs", "a job failed"),
    REQUESTS(Scope.SERVER, "the requests", "requests failed"),
    MEMBERSHIP(Scope.SERVER, "the membership", "server not in service"),
    DATABASE(Scope.SERVER, "the database", "unsafe database"),
    SERVER_SIZE(Scope.SERVER, "the size of the server", "server nears the tested size"),
    DRIVE_SIZE(Scope.DIRECTORY, "the size of the drive", "drive nears the tested size"),
    BACKUP(Scope.DIRECTORY, "the backups", "no good backup"),
    MAIL(Scope.DIRECTORY, "e-mail", "an e-mail failed"),
    LDAP(Scope.DIRECTORY, "LDAP", "LDAP needs attention");

    /** Where the facts of a check are. */
    public enum Scope {
        /** On each server, which checks them itself and reports the result to the others. */
        SERVER,
        /** In the memory of every node. */
        NETWORK,
        /** In the directory. While that is away, only its outage is reported. */
        DIRECTORY
    }

    private final Scope scope;
    private final String subject;
    private final String problem;

    Topic(Scope scope, String subject, String problem) {
        this.scope = scope;
        this.subject = subject;
        this.problem = problem;
    }

    public Scope scope() {
        return scope;
    }

    /** What is checked, in words that can follow "the check of". */
    public String subject() {
        return subject;
    }

    /** What is wrong if the result is a warning or critical, in a few words for a headline or an alert. */
    public String problem() {
        return problem;
    }

    /** The name in answers and metrics, such as {@code small-files}. */
    public String text() {
        return LowerCase.of(name()).replace('_', '-');
    }
}
