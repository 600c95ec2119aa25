package apidrive.common.config;

/** The settings of earlier releases that are gone. A node ignores them with a warning, so that an upgrade starts. */
public enum RemovedSetting implements SettingName {
    DATABASE_WAIT, DOWNLOADS, GOSSIP_PERIOD,
    RATE_PERIOD("APIDRIVE_RATE_CHUNKS always counts a day"),
    READ_AHEAD, READ_QUEUE, READERS, STORE_QUEUE, STORE_WAIT, STORE_WRITERS, TRANSFER_PAUSE, TRANSFER_RATE,
    TRANSFER_WAIT, UPLOAD_LIFETIME, UPLOADS,
    WEIGHT("The node's share of the chunks follows APIDRIVE_SLOTS; with 0 slots it stores none");

    private final String instead;

    RemovedSetting() {
        this("The node chooses this value itself");
    }

    RemovedSetting(String instead) {
        this.instead = instead;
    }

    /** Returns the warning, which says what applies instead. */
    public String warning() {
        return "The setting %s (%s) no longer exists, and you can remove it. %s.".formatted(environmentKey(), key(),
                instead);
    }
}
