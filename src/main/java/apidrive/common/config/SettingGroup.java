package apidrive.common.config;

import java.util.EnumSet;
import java.util.List;

/**
 * The headings under which the documentation, the help and the admin page list the settings, in this order. A group
 * that few drives need is documented on the page of its subject, and is not in the help.
 */
public enum SettingGroup {
    BASICS("Basics", Setting.DATA, Setting.JOIN),
    FILES("Configuration, keys and log", Setting.CONFIG, Setting.ACCESS_LOG),
    DATABASE("Database", Setting.JDBC_USER, Setting.DIRECTORY_POOL),
    ACCESS("Access and e-mail", Setting.PUBLIC_ACCESS, Setting.SMTP_FROM),
    COPIES("Copies and repair", Setting.COPIES, Setting.RESTORE_WINDOW),
    NETWORK("Network", Setting.PUBLIC_URL, Setting.PARTITIONS),
    LIMITS("Limits", Setting.OBJECT_BYTES, Setting.LIFETIME),
    PROTOCOLS("Protocols and S3", Setting.PROTOCOLS, Setting.S3_BUCKETS),
    OBJECT_STORE("Object store", Setting.OBJECT_STORE_URL, Setting.OBJECT_STORE_SECRET_KEY),
    STORES("Desktops and clouds as stores", Setting.STORE_REPAIR_DELAY, Setting.ALLOW_PRIVATE_CLOUDS),

    CONSUMER_CLOUDS("Consumer clouds", Setting.DROPBOX_CLIENT_ID, Setting.BOX_URLS,
            "docs/reference/consumer-clouds.html"),
    SOS("SOS", Setting.SOS_STRICT, Setting.SOS_STRICT, "docs/reference/sos.html"),
    DTFC("dtfc", Setting.DTFC_HTTPS, Setting.DTFC_COUCHDB, "docs/reference/dtfc.html"),
    HIFADHI("Hifadhi", Setting.HIFADHI_INSTANCE_NAME, Setting.HIFADHI_HOME_PAGE, "docs/reference/hifadhi.html"),
    CLOUDSTRYPE("Cloudstrype", Setting.MEMBER_PORT, Setting.MEMBER_PORT, "docs/reference/cloudstrype.html");

    /** The page with all groups that have no page of their own. */
    public static final String GENERAL_PAGE = "docs/reference/settings.html";

    private final String title;
    private final List<Setting> settings;
    private final String page;

    SettingGroup(String title, Setting first, Setting last) {
        this(title, first, last, GENERAL_PAGE);
    }

    SettingGroup(String title, Setting first, Setting last, String page) {
        this.title = title;
        this.settings = List.copyOf(EnumSet.range(first, last));
        this.page = page;
    }

    public String title() {
        return title;
    }

    public List<Setting> settings() {
        return settings;
    }

    /** The page that lists these settings, relative to a server's URL. */
    public String page() {
        return page;
    }

    /** Whether the settings are on the {@link #GENERAL_PAGE} and in the help. */
    public boolean isGeneral() {
        return page.equals(GENERAL_PAGE);
    }
}
