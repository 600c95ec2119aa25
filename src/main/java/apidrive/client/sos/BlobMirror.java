package apidrive.client.sos;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Report;
import apidrive.client.http.Http;
import apidrive.client.http.ServerUrl;
import apidrive.common.wire.Document;

/**
 * Copies SOS blobs within a group of servers, one at a time. A failed server or copy does not stop the others.
 *
 * @param log gets one line for each server and each new copy
 */
public record BlobMirror(Http http, Report report, Consumer<String> log) {
    /** Makes copies until {@code copies} servers of the group have each blob. */
    public void run(List<ServerUrl> group, int copies) throws InterruptedException {
        List<BlobServer> reachable = new ArrayList<>();
        Map<String, List<BlobServer>> replicas = new TreeMap<>();
        for (ServerUrl url : group) {
            BlobServer server = new BlobServer(url, http);
            report.attempt("list of blobs", () -> {
                List<String> ids = server.ids();
                ids.forEach(id -> replicas.computeIfAbsent(id, _ -> new ArrayList<>()).add(server));
                reachable.add(server);
                log.accept(url + " has " + ids.size() + " blobs");
            });
        }
        for (Map.Entry<String, List<BlobServer>> blob : replicas.entrySet()) {
            Collections.shuffle(reachable);  // spreads the new copies
            for (BlobServer target : reachable) {
                if (blob.getValue().size() < copies && !blob.getValue().contains(target)) {
                    copy(blob.getKey(), blob.getValue(), target);
                }
            }
        }
        long lacking = replicas.values().stream().filter(servers -> servers.size() < copies).count();
        report.addResult(
                new Document().with("Group", group.toString()).with("Blobs", replicas.size()).with("Lacking", lacking),
                group + ": " + replicas.size() + " blobs, " + lacking + " with fewer than " + copies + " copies",
                lacking == 0 ? ExitCode.DONE : ExitCode.COPIES_MISSING);
    }

    private void copy(String id, List<BlobServer> replicas, BlobServer target) throws InterruptedException {
        report.attempt("blob " + id, () -> {
            replicas.get(0).copy(id, target);
            replicas.add(target);
            log.accept("blob " + id + " copied from " + replicas.get(0).url() + " to " + target.url());
        });
    }
}
