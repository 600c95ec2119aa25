package apidrive.directory.people.provider;

import java.util.List;

import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;

/**
 * One step of a test of a provider's settings.
 *
 * @param name   what was tested, in a few words
 * @param detail what was found; after a failure, also what to change. It contains no secret
 */
public record CheckStep(String name, Outcome outcome, String detail) {
    /** After a warning, people can sign in all the same. */
    public enum Outcome { PASSED, WARNING, FAILED }

    public static CheckStep passed(String name, String detail) {
        return new CheckStep(name, Outcome.PASSED, detail);
    }

    public static CheckStep warning(String name, String detail) {
        return new CheckStep(name, Outcome.WARNING, detail);
    }

    public static CheckStep failed(String name, String detail) {
        return new CheckStep(name, Outcome.FAILED, detail);
    }

    /** Whether no step has failed. */
    public static boolean havePassed(List<CheckStep> steps) {
        return steps.stream().noneMatch(step -> step.outcome == Outcome.FAILED);
    }

    /** Returns the answer to a test: {@code HasPassed} and {@code Steps}. */
    public static Document report(List<CheckStep> steps) {
        return new Document().with("HasPassed", havePassed(steps))
                .with("Steps", steps.stream().map(CheckStep::toDocument).toList());
    }

    public Document toDocument() {
        return new Document().with("Name", name).with("Outcome", LowerCase.of(outcome.name()))
                .with("Detail", detail);
    }
}
