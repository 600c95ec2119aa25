package apidrive.client;

/**
 * What was found in an answer: a value, or why there is none.
 *
 * @param value   null where there is none
 * @param outcome null where there is a value
 */
record QueryResult<T>(T value, RequestFailure outcome) {
    static <T> QueryResult<T> of(T value) {
        return new QueryResult<>(value, null);
    }

    static <T> QueryResult<T> none(RequestFailure why) {
        return new QueryResult<>(null, why);
    }

    boolean isGood() {
        return outcome == null;
    }
}
