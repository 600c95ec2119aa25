package apidrive.http;

import static apidrive.common.problem.Problem.PRECONDITION_FAILED;

import java.time.Instant;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import jakarta.servlet.http.HttpServletRequest;

/** Evaluates conditional requests against a strong ETag and an optional date, in the order of RFC 9110 §13.2.2. */
public final class Conditions {
    /** Stands for the unknown tag of a folder, so that {@code If-None-Match: *} fails if the folder exists. */
    public static final String FOLDER_TAG = "\"folder\"";
    private static final Pattern TAG = Pattern.compile("(W/)?(\"[^\"]*\")");

    private Conditions() {
    }

    /**
     * Whether the client already has these bytes, so that the answer is 304. Throws PRECONDITION_FAILED if
     * {@code If-Match} has neither the tag nor {@code *}. A malformed tag matches nothing.
     *
     * @param tag the strong entity tag, in its quotes
     */
    public static boolean isNotModified(HttpServletRequest request, String tag) {
        if (request.getHeader("If-Match") != null && !matches(request.getHeaders("If-Match"), tag, false)) {
            throw PRECONDITION_FAILED.because("the tag is " + tag);
        }
        return request.getHeader("If-None-Match") != null && matches(request.getHeaders("If-None-Match"), tag, true);
    }

    /**
     * Whether the answer is 304, judging by tag and date. A date condition applies only if the request has no
     * corresponding tag condition. Throws PRECONDITION_FAILED.
     *
     * @param changed the time of the last modification
     */
    public static boolean isNotModified(HttpServletRequest request, String tag, Instant changed) {
        Optional<Instant> unmodified = HttpDate.field(request, "If-Unmodified-Since");
        if (request.getHeader("If-Match") == null
                && unmodified.filter(second -> HttpDate.isAfter(changed, second)).isPresent()) {
            throw PRECONDITION_FAILED.because("last modified on " + HttpDate.of(changed));
        }
        Optional<Instant> modifiedSince = HttpDate.field(request, "If-Modified-Since");
        boolean isUnchanged = request.getHeader("If-None-Match") == null
                && modifiedSince.filter(second -> !HttpDate.isAfter(changed, second)).isPresent();
        return isNotModified(request, tag) || isUnchanged;
    }

    /**
     * Checks the conditions of a request that changes something. Throws PRECONDITION_FAILED.
     *
     * @param tag     the current strong entity tag, in its quotes; empty if the resource does not exist
     * @param changed the time of the last modification
     */
    public static void require(HttpServletRequest request, Optional<String> tag, Optional<Instant> changed) {
        boolean isMet = true;
        if (request.getHeader("If-Match") != null) {
            isMet = tag.isPresent() && matches(request.getHeaders("If-Match"), tag.get(), false);
        } else if (changed.isPresent()) {
            isMet = HttpDate.field(request, "If-Unmodified-Since")
                    .filter(second -> HttpDate.isAfter(changed.get(), second)).isEmpty();
        }
        if (request.getHeader("If-None-Match") != null && tag.isPresent()) {
            isMet &= !matches(request.getHeaders("If-None-Match"), tag.get(), true);
        }
        if (!isMet) {
            throw PRECONDITION_FAILED.because(tag.map(now -> "the tag is " + now)
                    .orElse("the resource does not exist"));
        }
    }

    /** Whether the Range header applies: {@code If-Range} is missing, or matches the tag or date. */
    public static boolean rangeApplies(HttpServletRequest request, String tag, Instant changed) {
        String field = request.getHeader("If-Range");
        return field == null || field.strip().equals(tag) || field.strip().equals(HttpDate.of(changed));
    }

    private static boolean matches(Enumeration<String> fields, String tag, boolean allowWeak) {
        List<String> values = Collections.list(fields);
        return values.stream().anyMatch(value -> value.strip().equals("*") || containsTag(value, tag, allowWeak));
    }

    private static boolean containsTag(String list, String tag, boolean allowWeak) {
        Matcher each = TAG.matcher(list);
        while (each.find()) {
            if (each.group(2).equals(tag) && (allowWeak || each.group(1) == null)) {
                return true;
            }
        }
        return false;
    }
}
