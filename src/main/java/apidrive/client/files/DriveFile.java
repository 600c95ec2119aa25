package apidrive.client.files;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

import apidrive.client.chunks.FileDigest;
import apidrive.client.cli.Table;
import apidrive.client.crypto.EncryptedDownload;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;

/**
 * A file or folder of the drive, as a server describes it.
 *
 * @param encrypted the content of a file in an encrypted space; the document then has the plain name and size
 */
public record DriveFile(Document document, Optional<EncryptedDownload> encrypted) {
    DriveFile(Document document) {
        this(document, Optional.empty());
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
        return !isFolder() && Files.size(local) == size() && FileDigest.of(local).equals(sha256());
    }

    /** Returns a note for the user if the file has a Content-Encoding, which downloads do not decode. */
    Optional<String> encodingNote() {
        return document.text("ContentEncoding").map(encoding -> Table.printable(
                name() + " was stored with Content-Encoding: " + encoding + "; its bytes are not decoded"));
    }

    /** Returns a note to put behind the name if S3's object lock protects the file; otherwise an empty text. */
    String lockNote() {
        if (document.get("HasLegalHold", Boolean.class).orElse(false)) {
            return "  (locked by a legal hold)";
        }
        return document.text("RetainUntil").map(Instant::parse).filter(Instant.now()::isBefore)
                .map(until -> "  (locked until " + until + ")").orElse("");
    }

    /** The headers that make a request fail if the file has other bytes by now. */
    public Map<String, String> ifUnchanged() {
        return Map.of("If-Match", '"' + storedSha256() + '"');
    }

    /** The digest of a file's plain bytes in lower-case hexadecimal digits. An encrypted file needs a request. */
    public String sha256() throws IOException, InterruptedException {
        return encrypted.isPresent() ? encrypted.get().sha256() : storedSha256();
    }

    /** The digest of the bytes that the server has. Throws MALFORMED. */
    String storedSha256() {
        return document.text("ETag").flatMap(tag -> Digest.parse(tag.replace("\"", ""))).map(Digest::toString)
                .orElseThrow(() -> MALFORMED.because("the server gives no SHA-256 of '"
                        + Table.printable(name()) + "'"));
    }
}
