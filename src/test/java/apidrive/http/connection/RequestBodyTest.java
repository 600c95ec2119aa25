package apidrive.http.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import com.google.common.reflect.Reflection;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import org.junit.jupiter.api.Test;

class RequestBodyTest {
    private final List<String> calls = new ArrayList<>();
    private RequestBody body;

    /** Has a byte whenever it is asked. */
    private static final class Source extends ServletInputStream {
        @Override
        public int read() {
            return 'x';
        }

        @Override
        public boolean isFinished() {
            return false;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setReadListener(ReadListener listener) {
            // the test sends the event
        }
    }

    @Test
    void a_route_that_has_waited_for_its_body_needs_a_turn_before_it_gets_a_byte() throws IOException {
        Map<String, Object> answers = Map.of("getContentLengthLong", 1L, "getInputStream", new Source());
        HttpServletRequest request = Reflection.newProxy(HttpServletRequest.class,
                (proxy, method, arguments) -> answers.get(method.getName()));
        body = new RequestBody(exchangeWithLateBody(), request, null, new Pace());

        assertThat(body.read()).isEqualTo('x');

        assertThat(calls).containsSubsequence("awaitEvent", "resumeTurn");
    }

    /** Notes its calls. The body arrives only when the route waits for it. */
    private BodyOwner exchangeWithLateBody() {
        return Reflection.newProxy(BodyOwner.class, (proxy, method, arguments) -> {
            calls.add(method.getName());
            if (method.getName().equals("awaitEvent")) {
                body.onDataAvailable();
            } else if (method.getName().equals("update")) {
                ((Runnable) arguments[0]).run();
            }
            return false;
        });
    }
}
