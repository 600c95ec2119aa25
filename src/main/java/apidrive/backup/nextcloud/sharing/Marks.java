package apidrive.backup.nextcloud.sharing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import apidrive.backup.nextcloud.people.People;
import apidrive.backup.nextcloud.source.CachedFile;
import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.backup.nextcloud.source.Report;
import apidrive.common.wire.Document;
import apidrive.directory.people.sharing.ImportedItem.Kind;
import apidrive.directory.protocols.legacy.Annotations;

/** Reads favourites and tags, and adds their items. In the drive, all who see a file see its tags. */
record Marks(Nextcloud nextcloud, People people, Locations locations, Items items, Report report) {
    private static final String FAVOURITE = "_$!<Favorite>!$_";
    private static final String PERSONAL = """
            SELECT objid, uid, category FROM oc_vcategory JOIN oc_vcategory_to_object ON categoryid = id
             WHERE oc_vcategory.type = 'files'""";
    private static final String TAGS = """
            SELECT objectid, name, visibility, editable
              FROM oc_systemtag JOIN oc_systemtag_object_mapping ON systemtagid = id WHERE objecttype = 'files'""";

    private static final Report.Reason HIDDEN = new Report.Reason(
            "These tags do not arrive, because they are personal, invisible or restricted, and the drive's are not.",
            "Make them public in Nextcloud if they may be, and run the import again.");
    private static final Report.Reason BAD_NAME = new Report.Reason(
            "These tags do not arrive, because a tag has at most 32 characters and no slash.",
            "Rename them in Nextcloud, and run the import again.");

    /** The name of a tag, or the uid of the person who has a favourite. */
    private record Mark(long file, String name) {
    }

    void read() {
        List<Mark> favourites = new ArrayList<>();
        nextcloud.each(PERSONAL, row -> {
            if (!row.getString(3).equals(FAVOURITE)) {
                report.add(HIDDEN, row.getString(3) + ", of " + row.getString(2));
            } else if (people.uids().contains(row.getString(2))) {
                favourites.add(new Mark(row.getLong(1), row.getString(2)));
            }
        });
        List<Mark> tags = new ArrayList<>();
        nextcloud.each(TAGS, row -> {
            if (row.getInt(3) != 1 || row.getInt(4) != 1) {
                report.add(HIDDEN, row.getString(2));
            } else if (!Annotations.isTag(row.getString(2))) {
                report.add(BAD_NAME, row.getString(2));
            } else if (row.getString(1).matches("\\d{1,18}")) {
                tags.add(new Mark(Long.parseLong(row.getString(1)), row.getString(2)));
            }
        });
        add(Kind.FAVOURITE, favourites, uid -> new Document().with("Account", Party.person(uid)));
        add(Kind.TAG, tags, tag -> new Document().with("Tag", tag));
    }

    /** The marks of a file that is deleted, or does not arrive, go with it. */
    private void add(Kind kind, List<Mark> marks, Function<String, Document> fields) {
        Map<Long, CachedFile> files = CachedFile.byId(nextcloud, marks.stream().map(Mark::file));
        for (Mark mark : marks) {
            Optional.ofNullable(files.get(mark.file())).flatMap(locations::of).ifPresent(file -> {
                items.add(kind, file.id() + " " + mark.name(), file.label() + ", " + kind.text() + ": " + mark.name(),
                        fields.apply(mark.name()).with("Path", file));
                report.count(kind.text() + "s", 1);
            });
        }
    }
}
