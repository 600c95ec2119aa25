package apidrive.client.http;

/**
 * The value in an answer, or the reason why there is none.
 *
 * @param value   null on failure
 * @param failure null on success
 */
public record QueryResult<T>(T value, RequestFailure failure) {
    public static <T> QueryResult<T> of(T value) {
        return new QueryResult<>(value, null);
    }

    public static <T> QueryResult<T> none(RequestFailure failure) {
        return new QueryResult<>(null, failure);
    }

    public boolean isSuccess() {
        return failure == null;
    }
}
