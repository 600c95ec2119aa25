package apidrive.common.config;

import java.util.EnumSet;
import java.util.List;

/** The headings under which the documentation, the help and the admin page list the settings, in this order. */
public enum SettingGroup {
    BASICS("Basics", Setting.DATA, Setting.JOIN),
    FILES("Configuration, keys and log", Setting.CONFIG, Setting.ACCESS_LOG),
    DATABASE("Database", Setting.JDBC_USER, Setting.DIRECTORY_POOL),
    ACCESS("Access and e-mail", Setting.PUBLIC_ACCESS, Setting.SMTP_FROM),
    COPIES("Copies and repair", Setting.COPIES, Setting.RESTORE_WINDOW),
    NETWORK("Network", Setting.PUBLIC_URL, Setting.PARTITIONS),
    LIMITS("Limits", Setting.OBJECT_BYTES, Setting.LIFETIME),
    PROTOCOLS("Protocols and S3", Setting.PROTOCOLS, Setting.S3_BUCKETS),
    STORES("Desktops and clouds as stores", Setting.STORE_REPAIR_DELAY, Setting.BOX_URLS),
    OLDER_SYSTEMS("Older systems", Setting.SOS_STRICT, Setting.HIFADHI_HOME_PAGE);

    private final String title;
    private final List<Setting> settings;

    SettingGroup(String title, Setting first, Setting last) {
        this.title = title;
        this.settings = List.copyOf(EnumSet.range(first, last));
    }

    public String title() {
        return title;
    }

    public List<Setting> settings() {
        return settings;
    }
}
