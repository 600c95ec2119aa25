package apidrive.common.batch;

import java.util.function.Supplier;

public record FixedClient(String a, String b) {
    public <T> T serve(Supplier<T> w) { return w.get(); }
}
