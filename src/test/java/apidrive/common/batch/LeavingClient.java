package apidrive.common.batch;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import com.google.common.reflect.Reflection;

/** A client that disconnects while its request computes. */
public final class LeavingClient {
    private LeavingClient() {
    }

    /** Runs work for a client that is gone once the work has offered to yield this many times. */
    public static <T> T serve(int yields, Supplier<T> work) {
        FixedClient client = new FixedClient("leaving", "");
        AtomicInteger left = new AtomicInteger(yields);
        return Client.callAs(Optional.of(Reflection.newProxy(Client.class, (proxy, method, arguments) -> {
            if (method.getName().equals("shareProcessors") && left.decrementAndGet() == 0) {
                client.cancelled().add(client.address());
            }
            return method.invoke(client, arguments);
        })), work);
    }
}
