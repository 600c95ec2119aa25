package apidrive.client.files;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Table;
import apidrive.client.crypto.EncryptedDownload;
import apidrive.common.wire.Document;

/**
 * A file or folder of the drive, as a server describes it.
 *
 * @param encrypted the content of a file in an encrypted space; the document then has the plain name and size
 */
public record DriveFile(Document document, Optional<EncryptedDownload> encrypted, Info info) {
    private static final Pattern TAG = Pattern.compile("[0-9a-f]{64}(-\\d{1,5})?");

    /** Asks the server for the file's {@code ?info}. Throws a {@link CommandFailure}. */
    public interface Info {
        Document get() throws InterruptedException;
    }
    /** Describes a folder. */
    DriveFile(Document document) {
        this(document, () -> document);
    }

    DriveFile(Document document, Info info) {
        this(document, Optional.empty(), info);
    }

    /** The path relative to the listed folder, without a trailing slash. */
    public String name() {
        return document.text("Name").orElse("");
    }

    public boolean isFolder() {
        return document.text("Kind").filter("folder"::equals).isPresent();
    }

    /** Bytes; 0 for a folder. */
    public long size() {
        return document.number("Size").orElse(0);
    }

    Optional<Instant> modifiedAt() {
        return document.text("ModifiedAt").map(Instant::parse);
    }

    /** The time and executable bit of a file; empty for an object, which has neither. */
    public FileMetadata metadata() {
        boolean isExecutable = document.get("IsExecutable", Boolean.class).orElse(false);
        return modifiedAt().isEmpty() ? FileMetadata.NONE : new FileMetadata(modifiedAt(), Optional.of(isExecutable));
    }

    /** Whether this is a file with the same bytes as the local one. */
    public boolean hasBytesOf(Path local) throws IOException, InterruptedException {
        return !isFolder() && Files.size(local) == size() && hash().matches(local);
    }

    /** Returns a note for the user if the file has a Content-Encoding, which downloads do not decode. */
    public Optional<String> encodingNote() {
        return document.text("ContentEncoding").map(encoding -> Table.printable(
                name() + " was stored with Content-Encoding: " + encoding + "; its bytes are not decoded"));
    }

    /** Returns a note to put behind the name if S3's object lock protects the file; otherwise an empty text. */
    String lockNote() {
        if (document.get("HasLegalHold", Boolean.class).orElse(false)) {
            return "  (locked by a legal hold)";
        }
        return document.text("RetainUntil").map(Instant::parse).filter(Instant.now()::isBefore)
                .map(until -> "  (locked until " + Table.time(until) + ")").orElse("");
    }

    /** The headers that make a request fail if the file has other bytes by now. */
    public Map<String, String> ifUnchanged() {
        return Map.of("If-Match", '"' + storedTag() + '"');
    }

    /** The hash of a file's plain bytes. Needs a request if the file is encrypted or was uploaded in parts. */
    public FileHash hash() throws IOException, InterruptedException {
        if (encrypted.isPresent()) {
            return new FileHash(encrypted.get().sha256(), List.of());
        }
        return new FileHash(storedTag(), storedTag().contains("-") ? partSizes() : List.of());
    }

    private List<Long> partSizes() throws InterruptedException {
        Document current = info.get();
        if (!current.text("ETag").equals(document.text("ETag"))) {
            throw new CommandFailure(ExitCode.INCOMPLETE, Table.printable(name()) + " was changed meanwhile; "
                    + "run the same command again");
        }
        List<?> sizes = current.get("PartSizes", List.class).orElse(List.of());
        return sizes.stream().filter(Number.class::isInstance).map(size -> Math.max(0, ((Number) size).longValue()))
                .toList();
    }

    /** The SHA-256 or composite hash of the bytes that the server has. Throws MALFORMED. */
    public String storedTag() {
        return document.text("ETag").map(tag -> tag.replace("\"", "")).filter(TAG.asMatchPredicate())
                .orElseThrow(() -> MALFORMED.because("the server gives no hash of '"
                        + Table.printable(name()) + "'"));
    }
}
