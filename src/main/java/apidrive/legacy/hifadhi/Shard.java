package apidrive.legacy.hifadhi;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

import apidrive.common.job.Threads;
import apidrive.common.wire.Document;
import apidrive.directory.protocols.legacy.HifadhiInstances;
import apidrive.directory.protocols.legacy.HifadhiInstances.Instance;
import apidrive.legacy.hifadhi.ShardClient.Message;

/** The instances outside this directory, and calls to all of them. Thread-safe. */
final class Shard implements AutoCloseable {
    private final HifadhiInstances instances;
    private final Registration registration;
    private final ShardClient client;
    private final LocalFiles files;
    private final ExecutorService threads = Executors.newCachedThreadPool(Threads.named("apidrive-hifadhi"));

    Shard(HifadhiInstances instances, Registration registration, ShardClient client, LocalFiles files) {
        this.instances = instances;
        this.registration = registration;
        this.client = client;
        this.files = files;
    }

    List<Instance> others() {
        List<String> local = files.instances();
        return instances.all().stream().filter(instance -> !local.contains(instance.name())).toList();
    }

    /** Whether this node registers with a gossip instance. */
    boolean isMember() {
        return registration.gossip().isPresent();
    }

    boolean isAlone() {
        return !isMember() && others().isEmpty();
    }

    /** Finds an instance. If it is unknown, asks the gossip instance for a new list first. */
    Optional<Instance> find(String name) {
        return findKnown(name).or(() -> {
            refresh();
            return findKnown(name);
        });
    }

    Optional<Instance> findKnown(String name) {
        return instances.all().stream().filter(instance -> instance.name().equals(name)).findFirst();
    }

    /** Sends a message to an instance; empty if it cannot be reached. */
    Optional<ShardClient.Reply> send(Instance instance, Message message) {
        return client.send(instance.address(), message);
    }

    /** Sends a message to all other instances in parallel; returns Hifadhi's list of their statuses. */
    List<Document> broadcast(Message message) {
        refresh();
        return callAll(instance -> send(instance, message));
    }

    /** Like {@link #broadcast}, without waiting. */
    Future<?> broadcastLater(Message message) {
        return threads.submit(() -> broadcast(message));
    }

    /** Calls all other instances in parallel; returns Hifadhi's list of their statuses. */
    List<Document> callAll(Function<Instance, Optional<ShardClient.Reply>> call) {
        List<CompletableFuture<Document>> results = others().stream().map(instance ->
                CompletableFuture.supplyAsync(() -> result(instance, call.apply(instance)), threads)).toList();
        return results.stream().map(CompletableFuture::join).toList();
    }

    /**
     * Checks the health of the other instances. A member also registers with the healthy ones: otherwise they would
     * never learn of it, if the gossip instance were lost before they got its next list.
     */
    void checkHealth() {
        callAll(instance -> {
            Optional<ShardClient.Reply> reply = send(instance, Message.of("GET", "health", ShardClient.SHORT));
            boolean isHealthy = reply.filter(answer -> answer.status() == 200).isPresent();
            instances.setHealth(instance.name(), isHealthy);
            if (isHealthy && isMember()) {
                files.instances().forEach(name -> registration.announce(name, instance.address()));
            }
            return reply;
        });
        instances.deleteDead();
    }

    @Override
    public void close() {
        threads.shutdownNow();
        client.close();
    }

    /** Renews the registration. After a failed attempt, does nothing and leaves the retries to {@link ShardJob}. */
    private void refresh() {
        if (!registration.hasFailed()) {
            registration.renew();
        }
    }

    private static Document result(Instance instance, Optional<ShardClient.Reply> reply) {
        return new Document().with(instance.name(), new Document().with("ipv4", instance.address())
                .with("status", reply.<Object>map(ShardClient.Reply::status).orElse("Connection Failed")));
    }
}
