package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;
import static jakarta.servlet.http.HttpServletResponse.SC_OK;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.format.S3Xml;
import apidrive.common.text.LowerCase;
import apidrive.common.xml.XmlElement;
import apidrive.directory.features.webhook.EventFilter;
import apidrive.directory.features.webhook.EventFilter.Kind;
import apidrive.http.Answer;

/** Answers {@code ?notification}. As in MinIO, each webhook of the bucket is a queue, which must exist already. */
record Notifications(S3Storage storage, S3Call call) {
    private static final String ROOT = "NotificationConfiguration";
    private static final String QUEUE = "QueueConfiguration";
    private static final String PREFIX = "prefix";
    private static final String SUFFIX = "suffix";

    Answer get() {
        return call.answer(S3Xml.root(ROOT).addAll(
                storage.notifications().get(call.space(), call.bucket(), call.caller()).stream()
                        .flatMap(webhook -> webhook.filters().stream().map(filter -> write(webhook.arn(), filter)))));
    }

    Answer put() {
        XmlElement root = call.xml(ROOT);
        if (Stream.of("TopicConfiguration", "CloudFunctionConfiguration", "EventBridgeConfiguration")
                .anyMatch(name -> !root.children(name).isEmpty())) {
            throw S3Error.NOT_IMPLEMENTED.because("Events go only to webhooks. Name one in a " + QUEUE + ".");
        }
        storage.notifications().set(call.space(), call.bucket(), root.requireOnly(QUEUE).children(QUEUE).stream()
                .collect(groupingBy(queue -> queue.requireChild("Queue").text().strip(),
                        mapping(Notifications::read, toList()))), call.caller());
        return Answer.of(SC_OK);
    }

    private static XmlElement write(String arn, EventFilter filter) {
        XmlElement queue = XmlElement.of(QUEUE).add("Id", Optional.of(filter.id()).filter(id -> !id.isEmpty()))
                .add("Queue", arn);
        filter.kinds().forEach(kind -> queue.add("Event", name(kind)));
        List<XmlElement> rules = Stream.of(Map.entry(PREFIX, filter.prefix()), Map.entry(SUFFIX, filter.suffix()))
                .filter(rule -> !rule.getValue().isEmpty())
                .map(rule -> XmlElement.of("FilterRule").add("Name", rule.getKey()).add("Value", rule.getValue()))
                .toList();
        return rules.isEmpty() ? queue
                : queue.add(XmlElement.of("Filter").add(XmlElement.of("S3Key").addAll(rules.stream())));
    }

    private static EventFilter read(XmlElement queue) {
        Map<String, String> rules = new HashMap<>();
        for (XmlElement rule : queue.requireOnly("Id", "Queue", "Event", "Filter").child("Filter")
                .flatMap(filter -> filter.requireOnly("S3Key").child("S3Key"))
                .map(key -> key.requireOnly("FilterRule").children("FilterRule")).orElse(List.of())) {
            String name = LowerCase.of(rule.requireChild("Name").text());
            String value = rule.requireChild("Value").text();
            if (!List.of(PREFIX, SUFFIX).contains(name) || rules.put(name, value) != null) {
                throw MALFORMED.because("a filter has at most one prefix and one suffix, and no other rule");
            }
        }
        return new EventFilter(queue.text("Id").orElse(""),
                queue.children("Event").stream().map(event -> kind(event.text().strip())).toList(),
                rules.getOrDefault(PREFIX, ""), rules.getOrDefault(SUFFIX, ""));
    }

    /** Refuses narrower names, because the log does not say whether a PUT, a form or a copy has written a file. */
    private static Kind kind(String event) {
        return Stream.of(Kind.values()).filter(kind -> name(kind).equals(event)).findFirst().orElseThrow(() ->
                MALFORMED.because("the only events are " + name(Kind.CREATED) + " and " + name(Kind.REMOVED)
                        + "; with mc, add --event put,delete"));
    }

    private static String name(Kind kind) {
        return kind == Kind.CREATED ? "s3:ObjectCreated:*" : "s3:ObjectRemoved:*";
    }
}
