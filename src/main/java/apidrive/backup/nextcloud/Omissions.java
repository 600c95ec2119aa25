package apidrive.backup.nextcloud;

import java.util.Set;

import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.backup.nextcloud.source.Report;
import apidrive.backup.nextcloud.source.Report.Reason;
import apidrive.common.text.Phrases;

/** Reports the parts of a Nextcloud for which the drive has no place at all. */
final class Omissions {
    private static final Reason EXTERNAL = new Reason(
            "These external storages do not arrive, because their files are not in Nextcloud's data folder.",
            "Copy them into a group with rclone, as the guide for a file server shows.");
    private static final Reason NO_PLACE = new Reason(
            "These things do not arrive, because the drive has none of them.",
            "Export what you need from Nextcloud, and keep its backup.");
    private static final Reason OTHER_APPS = new Reason(
            "The data and settings of these apps do not arrive, except for their ordinary files.",
            "Check which of them your people use, and export their data.");
    private static final Reason ACCESS_CONTROL = new Reason(
            "The rules of the app File access control do not arrive, so the drive does not block what they block.",
            "Before people use the drive, move the files that these rules protect into restricted folders.");
    /** The apps whose data arrive or have another line in the report, and those that keep no data of people. */
    private static final Set<String> KNOWN_APPS = Set.of("admin_audit", "app_api", "bruteforcesettings",
            "cloud_federation_api", "comments", "contactsinteraction", "dashboard", "dav", "encryption",
            "federatedfilesharing", "federation", "files", "files_accesscontrol", "files_downloadlimit",
            "files_external", "files_pdfviewer", "files_sharing", "files_trashbin", "files_versions", "firstrunwizard",
            "groupfolders", "logreader", "lookup_server_connector", "nextcloud_announcements", "notifications",
            "privacy", "provisioning_api", "recommendations", "related_resources", "serverinfo", "settings",
            "sharebymail", "support", "survey_client", "systemtags", "text", "twofactor_backupcodes", "twofactor_totp",
            "updatenotification", "user_ldap", "user_oidc", "viewer", "weather_status");
    private static final String APPS =
            "SELECT appid FROM oc_appconfig WHERE configkey = 'enabled' AND configvalue <> 'no' ORDER BY appid";
    private static final String ACCESS_RULES =
            "SELECT id, name FROM oc_flow_operations WHERE class LIKE '%FilesAccessControl%'";

    private Omissions() {
    }

    static void report(Nextcloud nextcloud, Report report) {
        if (nextcloud.hasTable("oc_external_mounts")) {
            nextcloud.each("SELECT mount_point FROM oc_external_mounts",
                    row -> report.add(EXTERNAL, row.getString(1)));
        }
        if (nextcloud.hasTable("oc_flow_operations")) {
            nextcloud.each(ACCESS_RULES,
                    row -> report.add(ACCESS_CONTROL, ("rule " + row.getLong(1) + " " + row.getString(2)).strip()));
        }
        countRows(nextcloud, report, "oc_comments", "object_type = 'files'", "comment on a file", "comments on files");
        countRows(nextcloud, report, "oc_calendarobjects", "true", "calendar event", "calendar events");
        countRows(nextcloud, report, "oc_cards", "true", "contact", "contacts");
        report.add(NO_PLACE, "profiles, profile pictures, and the personal settings of Nextcloud's pages");
        report.add(NO_PLACE, "the numbers in internal links, such as /f/123");
        nextcloud.rows(APPS, row -> row.getString(1)).stream().filter(app -> !KNOWN_APPS.contains(app))
                .forEach(app -> report.add(OTHER_APPS, app));
    }

    private static void countRows(Nextcloud nextcloud, Report report, String table, String condition, String one,
            String many) {
        if (nextcloud.hasTable(table)) {
            nextcloud.rows("SELECT count(*) FROM " + table + " WHERE " + condition, row -> row.getLong(1)).stream()
                    .filter(count -> count > 0)
                    .forEach(count -> report.add(NO_PLACE, Phrases.count(count, one, many)));
        }
    }
}
