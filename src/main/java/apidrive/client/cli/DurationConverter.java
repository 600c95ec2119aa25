package apidrive.client.cli;

import java.time.Duration;

import apidrive.common.wire.Durations;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads an option that is a {@linkplain Durations duration}. A number without a unit means seconds. */
public final class DurationConverter implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
        return Durations.parseOrSeconds(text).orElseThrow(() ->
                new TypeConversionException("'" + text + "' is not a duration such as " + Durations.EXAMPLES));
    }
}
