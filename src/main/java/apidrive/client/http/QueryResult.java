package apidrive.client.http;

/**
 * What was found in an answer: a value, or why there is none.
 *
 * @param value   null where there is none
 * @param outcome null where there is a value
 */
public record QueryResult<T>(T value, RequestFailure outcome) {
    public static <T> QueryResult<T> of(T value) {
        return new QueryResult<>(value, null);
    }

    public static <T> QueryResult<T> none(RequestFailure why) {
        return new QueryResult<>(null, why);
    }

    public boolean isGood() {
        return outcome == null;
    }
}
