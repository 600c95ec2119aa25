package apidrive.api.s3;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static jakarta.servlet.http.HttpServletResponse.SC_OK;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.api.s3.convert.CorsRule;
import apidrive.common.name.BucketName;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.features.access.BucketNames;
import apidrive.http.Answer;
import apidrive.http.auth.AuthHeaders;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Decides what a page of another origin may do with one request (CORS). A bucket without rules allows any origin,
 * because S3 uses no cookies: a page has only the rights of its signature, or those of everybody.
 */
final class CrossOrigin {
    private static final String ANY = "*";
    private static final int MAX_HEADERS = 128;  // of a preflight; each is compared with all patterns
    private static final List<CorsRule> WITHOUT_RULES = List.of(new CorsRule(Optional.empty(), List.of(ANY),
            List.of("GET", "HEAD", "PUT", "POST", "DELETE"), List.of(ANY), List.of(ANY), Optional.of(3_600)));

    private final HttpServletRequest http;
    private final Optional<String> origin;
    private final Optional<String> announcedMethod;
    private List<CorsRule> rules = WITHOUT_RULES;

    CrossOrigin(HttpServletRequest http) {
        this.http = http;
        this.origin = Optional.ofNullable(http.getHeader("Origin"));
        this.announcedMethod = Optional.ofNullable(http.getHeader("Access-Control-Request-Method"));
    }

    /** Reads the rules of the request's bucket, if a page has sent it. {@code key} has signed it. */
    void readRules(S3Storage storage, Optional<Identity> key, String bucket) {
        if (origin.isPresent() && BucketName.isUsable(bucket)) {
            Optional<String> own = key.map(BucketResolver::spaceOf);
            Optional<BucketNames.Claim> claim = own.isEmpty() ? storage.names().find(bucket)
                    : storage.names().resolve(bucket, own.get()).foreign();
            rules = claim.map(BucketNames.Claim::spaceName).or(() -> own)
                    .flatMap(space -> storage.settings().corsRules(space, bucket))
                    .map(xml -> CorsRule.parse(xml.getBytes(UTF_8))).orElse(WITHOUT_RULES);
        }
    }

    /** Answers OPTIONS. Throws MALFORMED and FORBIDDEN. */
    Answer preflight() {
        if (origin.isEmpty() || announcedMethod.isEmpty()) {
            throw MALFORMED.because("OPTIONS needs the headers Origin and Access-Control-Request-Method");
        }
        CorsRule rule = rule().orElseThrow(CrossOrigin::refusal);
        Answer answer = Answer.of(SC_OK);
        rule.maxAgeSeconds().ifPresent(seconds -> answer.with("Access-Control-Max-Age", seconds));
        return announcedHeaders().isEmpty() ? answer
                : answer.with("Access-Control-Allow-Headers", String.join(", ", announcedHeaders()));
    }

    /**
     * Throws FORBIDDEN for a change that its preflight should have prevented. A preflight has no signature in its
     * headers, and so may not have found the rules. Browsers send forms without a preflight, also to Amazon.
     */
    void requireAllowed() {
        if (http.getMethod().matches("PUT|DELETE") && AuthHeaders.isCrossOrigin(http) && rule().isEmpty()) {
            throw refusal();
        }
    }

    /** Adds the headers that let the page read an answer, if a rule allows it. */
    Answer expose(Answer answer) {
        rule().ifPresent(rule -> {
            answer.with("Access-Control-Allow-Origin", rule.origins().contains(ANY) ? ANY : origin.orElseThrow())
                    .with("Access-Control-Allow-Methods", String.join(", ", rule.methods()));
            if (!rule.exposed().isEmpty()) {
                answer.with("Access-Control-Expose-Headers", String.join(", ", rule.exposed()));
            }
        });
        return answer;
    }

    private Optional<CorsRule> rule() {
        String method = announcedMethod.orElse(http.getMethod());
        List<String> headers = announcedHeaders();
        return origin.filter(_ -> headers.size() <= MAX_HEADERS)
                .flatMap(page -> rules.stream().filter(rule -> rule.allows(page, method, headers)).findFirst());
    }

    private List<String> announcedHeaders() {
        return Stream.ofNullable(http.getHeader("Access-Control-Request-Headers"))
                .flatMap(names -> Stream.of(names.split(","))).map(String::strip).filter(name -> !name.isEmpty())
                .toList();
    }

    private static RuntimeException refusal() {
        return FORBIDDEN.because("no CORS rule of the bucket allows this origin, method and headers");
    }
}
