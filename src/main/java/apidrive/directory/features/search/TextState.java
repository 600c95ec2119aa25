package apidrive.directory.features.search;

/** The state of the text index in the places of one search. */
public enum TextState {
    /** None of the places has one. */
    OFF,
    /** Files still wait for it. */
    INDEXING,
    READY
}
