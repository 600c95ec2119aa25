package apidrive.piece.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.wire.Format;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.ServletHolder;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;

/** An HTTP server on loopback that passes every request to one handler. */
final class TestServer implements AutoCloseable {
    /** Answers a request. */
    interface Handler {
        void handle(Call call) throws IOException;
    }

    /** A request with its whole body, and its response. */
    record Call(HttpServletRequest request, byte[] body, HttpServletResponse response) {
        /** The method and the path, such as {@code GET /a}. */
        String route() {
            return request.getMethod() + " " + request.getRequestURI();
        }

        /** Returns a parameter of the query, or null. */
        String query(String name) {
            return parameters(Objects.requireNonNullElse(request.getQueryString(), "")).get(name);
        }

        Call with(String header, String value) {
            response.setHeader(header, value);
            return this;
        }

        void answer(int status) {
            response.setStatus(status);
        }

        void answer(int status, String type, byte[] bytes) throws IOException {
            response.setStatus(status);
            response.setContentType(type);
            response.getOutputStream().write(bytes);
        }

        /** Answers with JSON, in which {@code '} stands for a double quote. */
        void json(int status, String template, Object... values) throws IOException {
            answer(status, Format.JSON_TYPE, template.replace('\'', '"').formatted(values).getBytes(UTF_8));
        }
    }

    private final Server server = new Server(new InetSocketAddress("127.0.0.1", 0));
    private final AtomicInteger calls = new AtomicInteger();

    TestServer(Handler handler) {
        ServletContextHandler context = new ServletContextHandler();
        context.addServlet(new ServletHolder(new HttpServlet() {
            @Override
            protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
                calls.incrementAndGet();
                handler.handle(new Call(request, request.getInputStream().readAllBytes(), response));
            }
        }), "/*");
        server.setHandler(context);
        try {
            server.start();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** Reads a query or a form. */
    static Map<String, String> parameters(String text) {
        return Stream.of(text.split("&")).map(pair -> pair.split("=", 2)).filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], UTF_8)));
    }

    /** The address without a slash at its end. */
    String url() {
        return "http://127.0.0.1:" + ((ServerConnector) server.getConnectors()[0]).getLocalPort();
    }

    /** The number of requests so far. */
    int calls() {
        return calls.get();
    }

    @Override
    public void close() {
        try {
            server.stop();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
