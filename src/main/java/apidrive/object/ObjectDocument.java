package apidrive.object;

import static apidrive.common.problem.Problem.MALFORMED;

import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;

/** Writes objects as documents, for clients and other nodes, and reads them. */
public final class ObjectDocument {
    private ObjectDocument() {
    }

    public static Document of(StoredObject object) {
        Document document = new Document().with("Root", object.id()).with("RootDigest", object.root().toString())
                .with("Size", object.size());
        object.digests().addTo(document).with("MediaType", object.label().mediaType())
                .with("FileName", object.label().fileName().orElse(null));
        object.label().contentEncoding().ifPresent(encoding -> document.with("ContentEncoding", encoding));
        return document;
    }

    /** Reads what another node wrote. Throws MALFORMED. */
    public static StoredObject read(Document document) {
        String mediaType = Label.of(document.text("MediaType").orElse(null), null).mediaType();
        return new StoredObject(Digest.parse(text(document, "RootDigest")).orElseThrow(() -> malformed("RootDigest")),
                document.number("Size").orElseThrow(() -> malformed("Size")),
                new ObjectDigests(text(document, "Sha1"), text(document, "Sha256"), text(document, "Sha512")),
                new Label(mediaType, document.text("FileName"))
                        .withContentEncoding(document.text("ContentEncoding").orElse(null)));
    }

    private static String text(Document document, String member) {
        return document.text(member).filter(text -> text.matches("[0-9a-f]+")).orElseThrow(() -> malformed(member));
    }

    private static RuntimeException malformed(String member) {
        return MALFORMED.because("an object's " + member + " is missing or malformed");
    }
}
