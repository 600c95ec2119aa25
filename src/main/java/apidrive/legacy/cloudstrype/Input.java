package apidrive.legacy.cloudstrype;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.text.LowerCase;
import apidrive.http.form.Form;

/** The fields of a request's body. A field can have several spellings, and counts as missing if it is empty. */
public record Input(Form form) {
    private static final int MAX_TEXTS = 1_000;  // as in a JSON array; a short one takes 25 times its size in memory

    /** Reads the body. */
    public static Input of(Call call) {
        return new Input(Form.read(call.request()));
    }

    public Optional<String> text(String... names) {
        return Stream.of(names).flatMap(name -> form.text(name).stream()).filter(text -> !text.isEmpty()).findFirst();
    }

    /** Throws {@link InvalidField} with the first name if the field is missing. */
    public String required(String... names) {
        return text(names).orElseThrow(() -> InvalidField.missing(names[0]));
    }

    /** Reads a JSON array of strings, or a comma-separated string. Throws {@link InvalidField}. */
    public Optional<List<String>> texts(String name) {
        return form.document().get(name).map(value -> {
            if (value instanceof String text) {
                return split(name, text);
            }
            if (value instanceof List<?> list && list.stream().allMatch(String.class::isInstance)) {
                return list.stream().map(String.class::cast).toList();
            }
            throw new InvalidField(name, "must be a list of strings");
        });
    }

    /** Reads a number. Throws {@link InvalidField} if it is not one of {@code choices}. */
    public Optional<Integer> choice(String name, List<Integer> choices) {
        return text(name).map(text -> choices.stream().filter(choice -> choice.toString().equals(text)).findFirst()
                .orElseThrow(() -> new InvalidField(name, "must be one of " + choices)));
    }

    /** Throws {@link InvalidField} for values other than true and false. */
    public Optional<Boolean> flag(String name) {
        return text(name).map(text -> switch (LowerCase.of(text)) {
            case "true", "1" -> true;
            case "false", "0" -> false;
            default -> throw new InvalidField(name, "must be true or false");
        });
    }

    private static List<String> split(String name, String text) {
        if (text.chars().filter(character -> character == ',').count() >= MAX_TEXTS) {
            throw new InvalidField(name, "must have at most " + MAX_TEXTS + " items");
        }
        return text.isEmpty() ? List.of() : List.of(text.split(","));
    }
}
