package apidrive.client.sos;

import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;

import apidrive.client.http.Http;
import apidrive.client.http.RequestFailure;
import apidrive.client.http.ServerResponse;
import apidrive.client.http.ServerUrl;

/** A server of either version of the SOS protocol. Each failure is an {@link IOException} that names the server. */
record BlobServer(ServerUrl url, Http http) {
    private static final int MAX_LIST_BYTES = 128 << 20;  // three million ids
    private static final int MAX_ANSWER_BYTES = 65_536;
    private static final Pattern QUOTED_ID = Pattern.compile("\"([a-z0-9]+)\"");
    private static final Pattern METADATA = Pattern.compile("(?i)x-(?!content-type-options).*");

    List<String> ids() throws IOException, InterruptedException {
        ServerResponse list = await(http.get(route("blobs"), MAX_LIST_BYTES));
        if (list.status() == HTTP_NOT_FOUND) {  // the version of 2016
            list = await(http.get(route("blob"), MAX_LIST_BYTES));
        }
        String text = new String(requireSuccess(list).body(), UTF_8).strip();
        if (!text.startsWith("[")) {
            throw new IOException(url + ": its answer is not a list of blobs");
        }
        return QUOTED_ID.matcher(text).results().map(id -> id.group(1)).toList();
    }

    /** Copies a blob with its metadata. It passes through a file, so the target never gets a truncated download. */
    void copy(String id, BlobServer target) throws IOException, InterruptedException {
        Path file = Files.createTempFile("blob", null);
        try {
            ServerResponse blob = requireSuccess(await(http.read(route("blob/" + id), Map.of(),
                    _ -> BodySubscribers.mapping(BodySubscribers.ofFile(file), _ -> new byte[0]))));
            target.store(id, file, metadata(blob));
        } finally {
            Files.delete(file);
        }
    }

    private void store(String id, Path file, Map<String, String> metadata) throws IOException, InterruptedException {
        requireSuccess(await(
                http.exchange("POST", route("blob/" + id), BodyPublishers.ofFile(file), metadata, MAX_ANSWER_BYTES)));
    }

    private static Map<String, String> metadata(ServerResponse blob) {
        Map<String, String> fields = new HashMap<>();
        blob.headers().map().forEach((name, values) -> fields.put(name, values.get(0)));
        fields.keySet().removeIf(METADATA.asMatchPredicate().negate());
        return fields;
    }

    private URI route(String path) {
        return URI.create(url + "/" + path);
    }

    private ServerResponse await(CompletableFuture<ServerResponse> request) throws IOException, InterruptedException {
        try {
            return request.get();
        } catch (ExecutionException e) {
            throw new IOException(RequestFailure.of(e.getCause()).messageFor(url), e);
        }
    }

    private ServerResponse requireSuccess(ServerResponse answer) throws IOException {
        if (!answer.isSuccess()) {
            throw new IOException(url + ": " + answer.describe());
        }
        return answer;
    }
}
