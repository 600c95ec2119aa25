package apidrive.api.admin;

import apidrive.common.wire.Document;

/**
 * A reason not to call the drive healthy.
 *
 * @param kind  a fixed name for programs
 * @param state a few words for the first line of the admin page
 * @param text  the consequence, and what to do
 */
record Warning(String kind, String state, String title, String text) {
    Document toDocument() {
        return new Document().with("Kind", kind).with("State", state).with("Title", title).with("Text", text);
    }
}
