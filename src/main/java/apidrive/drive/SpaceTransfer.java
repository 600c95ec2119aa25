package apidrive.drive;

import static apidrive.common.problem.Problem.FILE_EXISTS;

import java.io.IOException;
import java.util.Optional;

import apidrive.cluster.replication.write.WriteConcern;
import apidrive.common.tree.Label;
import apidrive.common.tree.StoredObject;
import apidrive.directory.Directory;
import apidrive.directory.Entry;
import apidrive.directory.FilePath;
import apidrive.directory.Listing;
import apidrive.directory.Precondition;
import apidrive.directory.Trash;
import apidrive.directory.right.Caller;
import apidrive.directory.right.Right;
import apidrive.object.read.RangeReader;
import apidrive.object.write.UploadPreconditions;

/**
 * One copy or move to another space. Each space has its own contents and keys, so the bytes are stored again, file by
 * file, without older versions and shares. After a failure, the original is unchanged and the finished copies stay.
 *
 * @param isOverwrite whether existing files get a new version, and existing folders are merged; otherwise FILE_EXISTS
 * @param admission   runs before each chunk is stored, and throws if the client exceeds its limits
 */
public record SpaceTransfer(Files files, Directory directory, Listing listing, Caller caller, boolean isOverwrite,
        WriteConcern writeConcern, Runnable admission) {
    private static final int PAGE = 1_000;

    /** Copies a version of a file, or a folder, with the parameters and errors of {@link Directory#copy}. */
    public FilePath copy(FilePath from, Optional<Integer> version, FilePath to, Precondition condition)
            throws IOException {
        FilePath target = from.destination(to);
        if (from.isFolder()) {
            copyFolder(from, target);
        } else {
            condition.require(Optional.of(listing.describe(from, caller)));
            copyFile(from, version, target);
        }
        return target;
    }

    /** Copies, then moves the original to the trash, where older versions and concurrent changes can be restored. */
    public FilePath move(FilePath from, FilePath to, Precondition condition, Trash trash) throws IOException {
        listing.require(from, caller, Right.CHANGE, Right.READ, Right.DELETE);
        FilePath target = copy(from, Optional.empty(), to, condition);
        trash.add(from, caller, condition);
        return target;
    }

    private void copyFolder(FilePath from, FilePath to) throws IOException {
        listing.require(from, caller, Right.READ);
        if (!directory.createFolder(to, caller)) {
            requireOverwrite(to);
        }
        Optional<String> after = Optional.of("");
        while (after.isPresent()) {
            Listing.Page page = listing.page(from, caller, new Listing.Query("", after.get(), PAGE, true));
            for (Entry entry : page.entries()) {
                if (entry.isFolder()) {
                    directory.createFolder(to.resolve(entry.name() + "/"), caller);
                } else {
                    copyFile(from.resolve(entry.name()), Optional.empty(), to.resolve(entry.name()));
                }
            }
            after = page.next();
        }
    }

    private void copyFile(FilePath from, Optional<Integer> version, FilePath to) throws IOException {
        copyFile(from, version, to, existing -> existing.ifPresent(file -> requireOverwrite(to)));
    }

    /** Copies a version of a file. {@code toCondition} alone decides whether an existing file gets a new version. */
    public void copyFile(FilePath from, Optional<Integer> version, FilePath to, Precondition toCondition)
            throws IOException {
        Files.Open source = files.open(from, caller, version);
        StoredObject object = source.version().object();
        Label label = object.label().withFileName(to.name());
        try (RangeReader all = source.object().openRange(0, object.size())) {
            directory.requirePut(to, caller, toCondition);  // put stores small public files before it checks rights
            files.put(to, caller, toCondition, new Files.Upload(all.stream(), object.size(), label,
                    source.version().metadata(), UploadPreconditions.NONE, writeConcern, admission));
        }
    }

    private void requireOverwrite(FilePath path) {
        if (!isOverwrite) {
            throw FILE_EXISTS.because("'" + path + "' exists already");
        }
    }
}
