package apidrive.common.sql;

import java.util.function.Consumer;
import java.util.function.Supplier;

import com.google.common.base.Throwables;

/**
 * Passes PostgreSQL's message to {@code listener} whenever work meets a {@linkplain SqlFailure#isDamagedPage damaged
 * page}. The work still fails. The listener runs on the thread of the work, and must not wait.
 */
public record DamageWatch(Consumer<String> listener) implements Database.Limit {
    @Override
    public <T> T run(Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            if (SqlFailure.isDamagedPage(e)) {
                listener.accept(String.valueOf(Throwables.getRootCause(e).getMessage()));
            }
            throw e;
        }
    }
}
