package apidrive.parser.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import apidrive.parser.FileSource;
import apidrive.parser.Parsers;
import apidrive.parser.UnreadableFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Extracts text in a real parser process. */
abstract class TextFixture {
    private static Parsers parsers;

    @BeforeAll
    static void startParsers() {
        parsers = new Parsers();
    }

    @AfterAll
    static void stopParsers() {
        parsers.close();
    }

    static ExtractedText extract(TextFormat format, byte[] file) throws UnreadableFile {
        return ExtractedText.decode(parsers.run(TextTask.class, format.name(), FileSource.of(file)));
    }

    static String textOf(TextFormat format, byte[] file) throws UnreadableFile {
        ExtractedText extracted = extract(format, file);
        assertThat(extracted.isComplete()).isTrue();
        return extracted.text();
    }

    static void assertRefused(TextFormat format, byte[] file, String reason) {
        assertThatThrownBy(() -> extract(format, file)).isInstanceOf(UnreadableFile.class)
                .hasMessageContaining(reason);
    }
}
