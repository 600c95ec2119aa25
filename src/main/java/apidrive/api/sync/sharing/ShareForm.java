package apidrive.api.sync.sharing;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Rights;
import apidrive.directory.features.share.Presentation;
import apidrive.directory.features.share.Share;
import apidrive.directory.features.share.ShareUpdates;
import apidrive.directory.features.share.Shares;
import apidrive.directory.protocols.sync.ShareType;
import apidrive.http.form.Form;
import jakarta.servlet.http.HttpServletRequest;

/** The fields with which an app creates or changes a share. Each method throws MALFORMED for a wrong value. */
record ShareForm(Form body, Form query) {
    /** Stands for the password of a link in answers. The iOS app sends it back with each change of another field. */
    static final String SAME_PASSWORD = "(not shown)";

    private static final Set<String> OFF = Set.of("", "false", "0", "null");
    private static final Map<String, String> UNSUPPORTED = Map.of("sendPasswordByTalk", "a video verification",
            "sendMail", "an e-mail to its recipient", "token", "an address of your choice");
    private static final LocalTime END_OF_DAY = LocalTime.of(23, 59, 59);
    private static final int DATE_LENGTH = "2040-01-31".length();  // the iOS app appends a time

    /** Reads the body, which is JSON or a form. Refuses a request with an option that shares do not have. */
    static ShareForm read(HttpServletRequest http) {
        ShareForm form = new ShareForm(Form.read(http), Form.query(http));
        UNSUPPORTED.forEach((name, option) -> {
            if (form.text(name).filter(value -> !OFF.contains(value)).isPresent()) {
                throw unsupported(option);
            }
        });
        if (form.text("attributes").filter(json -> !OFF.contains(json)).stream()
                .flatMap(json -> Format.JSON.readDocuments(json.getBytes(UTF_8)).stream())
                .anyMatch(ShareForm::isRestriction)) {
            throw unsupported("a ban on downloads");
        }
        return form;
    }

    /** The day in UTC on which a share ends. */
    static Optional<LocalDate> lastDay(Share share) {
        return share.endsAt().map(end -> LocalDate.ofInstant(end, ZoneOffset.UTC));
    }

    String required(String name) {
        return text(name).orElseThrow(() -> MALFORMED.because(name + " is missing"));
    }

    ShareType type() {
        String number = required("shareType");
        return Stream.of(ShareType.values()).filter(type -> number.equals(String.valueOf(type.number()))).findFirst()
                .orElseThrow(() -> MALFORMED.because("you can share only with people and groups, or by link"));
    }

    /** Describes a new share, which allows only reading unless the app asks for more. */
    Shares.Grant grant(FilePath path, Instant now) {
        return new Shares.Grant(path, Permissions.apply(permissions().orElse(Permissions.READ), Rights.NONE, path),
                lastDay().flatMap(day -> day).map(day -> end(day, now)), Presentation.NONE.with(presentation()));
    }

    Optional<String> password() {
        return text("password").filter(password -> !password.isEmpty());
    }

    /** Describes a change. A date that is sent back as it was shown keeps its time of day. */
    ShareUpdates.Update update(Share share, Instant now) {
        return new ShareUpdates.Update(
                permissions().map(bits -> Permissions.apply(bits, share.rights(), share.path())),
                lastDay().filter(day -> !day.equals(lastDay(share))).map(day -> day.map(last -> end(last, now))),
                text("password").filter(sent -> !(share.hasPassword() && sent.equals(SAME_PASSWORD)))
                        .map(_ -> password()), Optional.empty(), presentation());
    }

    private Presentation.Edit presentation() {
        return new Presentation.Edit(text("note"), text("label"),
                text("hideDownload").map(hides -> !OFF.contains(hides)));
    }

    private Optional<String> text(String name) {
        return body.text(name).or(() -> query.text(name));
    }

    private Optional<Integer> permissions() {
        Optional<String> bits = text("permissions");
        if (bits.isPresent() && !bits.get().matches("[0-9]{1,2}")) {
            throw MALFORMED.because("permissions must be the sum of 1 (read), 2 (change), 4 (add) and 8 (delete)");
        }
        return bits.map(Integer::parseInt).or(() ->
                text("publicUpload").map(allows -> OFF.contains(allows) ? Permissions.READ : Permissions.ALL));
    }

    /** Is empty if the field is missing, and has an empty value if the share shall not end. */
    private Optional<Optional<LocalDate>> lastDay() {
        try {
            return text("expireDate").map(text -> text.isEmpty() ? Optional.empty()
                    : Optional.of(LocalDate.parse(text.substring(0, Math.min(DATE_LENGTH, text.length())))));
        } catch (DateTimeParseException e) {
            throw MALFORMED.because("expireDate must be written like 2040-01-31", e);
        }
    }

    private static Instant end(LocalDate day, Instant now) {
        Instant end = day.atTime(END_OF_DAY).toInstant(ZoneOffset.UTC);
        if (!end.isAfter(now)) {
            throw MALFORMED.because("the end date has passed");
        }
        return end;
    }

    /** Older apps call the value {@code enabled}. */
    private static boolean isRestriction(Document attribute) {
        return attribute.get("value").or(() -> attribute.get("enabled")).map(String::valueOf).filter(OFF::contains)
                .isPresent();
    }

    private static RuntimeException unsupported(String option) {
        return MALFORMED.because("a share on this server cannot have " + option + "; nothing was saved");
    }
}
