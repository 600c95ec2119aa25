package apidrive.api.pages;

import static apidrive.common.problem.Problem.STORAGE_NODE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Collectors;

import apidrive.common.language.Language;
import apidrive.directory.base.connection.ServingNodes;
import apidrive.directory.features.policy.KnownBrand;
import apidrive.http.Answer;
import apidrive.http.RequestLanguage;
import apidrive.http.RequestMetrics;
import apidrive.http.RequestPath;
import apidrive.http.route.ProtocolFilter;
import apidrive.http.route.Route;
import com.google.common.html.HtmlEscapers;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * On a storage node, answers each route that needs the directory with 421 (RFC 9110 §15.5.20) and the full nodes: a
 * browser gets a page, the client of a protocol gets that protocol's error, and all others a problem document. It does
 * not redirect, because a client would then send its credentials to a server that it did not choose.
 */
public record StorageNodeFilter(ProtocolFilter protocols, ServingNodes fullNodes, KnownBrand brand,
        RequestMetrics requestMetrics) implements Filter {
    private static final String PAGE = "/WEB-INF/storage-node.html";
    private static final String LINK = "<a class=\"button\" href=\"%1$s/\">%1$s</a>";

    @Override
    public void doFilter(ServletRequest received, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) received;
        if (protocols.route(request).has(Route.Flag.DIRECTORY)) {
            requestMetrics.answer(request, (HttpServletResponse) response, () -> refusal(request));
        } else {
            chain.doFilter(request, response);
        }
    }

    private Answer refusal(HttpServletRequest request) {
        return PageFilter.wantsPage(request) ? page(request) : protocols.refusal(fullNodes.refusal(), request);
    }

    private Answer page(HttpServletRequest request) {
        List<String> urls = fullNodes.urls();
        String links = urls.stream().map(url -> LINK.formatted(HtmlEscapers.htmlEscaper().escape(url)))
                .collect(Collectors.joining());
        Language language = RequestLanguage.of(request);
        String advice = urls.isEmpty() ? language.translate("No other server answers now. Try again later.")
                : language.translate("Your files are on these servers:");
        try (InputStream template = request.getServletContext().getResourceAsStream(PAGE)) {
            String page = new Site(language, brand.current()).fill(new String(template.readAllBytes(), UTF_8))
                    .replace("{root}", PageFilter.root(RequestPath.of(request)))
                    .replace("{advice}", HtmlEscapers.htmlEscaper().escape(advice))
                    .replace("{servers}", links);
            Answer answer = Answer.of(STORAGE_NODE.status()).body("text/html; charset=utf-8", page.getBytes(UTF_8));
            PageFilter.SECURITY_HEADERS.forEach(answer::with);
            return answer;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
