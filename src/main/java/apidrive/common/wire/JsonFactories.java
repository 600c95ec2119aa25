package apidrive.common.wire;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.JsonRecyclerPools;

/** The settings of all JSON parsers and generators. They differ from Jackson's defaults. */
public final class JsonFactories {
    private static final int MAX_DEPTH = 1_000;
    private static final int MAX_STRING_LENGTH = 20_000_000;  // characters

    private JsonFactories() {
    }

    /** Starts a factory whose parsers read any number of tokens. */
    public static JsonFactoryBuilder builder() {
        return builder(JsonDocuments.ANY_TOKENS);
    }

    /** Starts a factory whose parsers read at most {@code maxTokens} names, values and brackets. */
    static JsonFactoryBuilder builder(long maxTokens) {
        return JsonFactory.builder()
                .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)  // stored and signed JSON escapes emoji
                // All factories share their buffers. Buffers on a container's threads would outlive the application.
                .recyclerPool(JsonRecyclerPools.sharedBoundedPool())
                .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH)
                        .maxStringLength(MAX_STRING_LENGTH).maxTokenCount(maxTokens).build())
                .streamWriteConstraints(StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build());
    }
}
