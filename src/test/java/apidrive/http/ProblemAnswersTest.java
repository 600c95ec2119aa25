package apidrive.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.EnumSet;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.common.problem.Problem;
import apidrive.testing.TestClient;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.Test;

/** Errors of the native API link to the page that says what to do. */
class ProblemAnswersTest {
    @Shared
    private static TestNode node;

    @Test
    void help_leads_to_the_advice_on_this_server() {
        TestClient client = TestClient.of(node);

        String help = client.documented().get("/api/drive/files/public/no-such-file").is(404).document().text("Help")
                .orElseThrow();

        assertThat(help).isEqualTo("/docs/reference/errors.html#file-not-found");
        assertThat(client.read(help.split("#")[0]))
                .containsIgnoringWhitespaces("id=\"file-not-found\"", Problem.FILE_NOT_FOUND.advice());
    }

    @Test
    void help_begins_with_the_context_path() throws Exception {
        Filter busy = (request, response, chain) -> ProblemAnswers
                .refusal(Problem.BUSY.because("too much"), (HttpServletRequest) request)
                .write((HttpServletResponse) response);
        ServletContextHandler context = new ServletContextHandler("/drive");
        context.addFilter(busy, "/*", EnumSet.of(DispatcherType.REQUEST));
        Server server = new Server(new InetSocketAddress("127.0.0.1", 0));
        server.setHandler(context);
        server.start();
        try {
            assertThat(TestClient.of(server.getURI().resolve("/")).get("/drive/api/drive/slots").document()
                    .text("Help")).contains("/drive/docs/reference/errors.html#busy");
        } finally {
            server.stop();
        }
    }

    @Test
    void errors_of_other_protocols_have_no_help() {
        TestClient client = TestClient.of(node);

        assertThat(client.get("/dav/public/no-such-file").is(404).text()).doesNotContain("Help");
        assertThat(client.postJson("/api/drive/retrieve", "{}").is(400).text()).doesNotContain("Help");
    }
}
