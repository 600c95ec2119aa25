package apidrive.bench;

import java.util.concurrent.Callable;

/** A value that is created on first use. Not thread-safe. */
public final class Lazy<T> {
    private final Callable<T> factory;
    private T value;

    public Lazy(Callable<T> factory) {
        this.factory = factory;
    }

    public T get() throws Exception {
        if (value == null) {
            value = factory.call();
        }
        return value;
    }
}
