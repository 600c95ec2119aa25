package apidrive.api.admin;

import apidrive.common.wire.Document;

/**
 * A mistake in the installation of a node.
 *
 * @param kind a fixed name for programs
 * @param text the consequence, and what to do
 */
record Warning(String kind, String title, String text) {
    Document toDocument() {
        return new Document().with("Kind", kind).with("Title", title).with("Text", text);
    }
}
