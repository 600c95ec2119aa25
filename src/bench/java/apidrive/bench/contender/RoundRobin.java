package apidrive.bench.contender;

import java.util.ArrayList;
import java.util.List;

import apidrive.bench.server.Server;

/** Runs one operation on several servers at once, assigning the clients to them round-robin. */
public record RoundRobin(String name, int clients, List<? extends Contender> targets) implements Contender {

    @Override
    public void prepare() throws Exception {
        for (Contender target : targets) {
            target.prepare();
        }
    }

    @Override
    public List<Server> servers() throws Exception {
        List<Server> servers = new ArrayList<>();
        for (Contender target : targets) {
            servers.addAll(target.servers());
        }
        return servers;
    }

    @Override
    public boolean isSingleExchange() {
        return targets.get(0).isSingleExchange();
    }

    @Override
    public void cleanUp() throws Exception {
        for (Contender target : targets) {
            target.cleanUp();
        }
    }

    @Override
    public Worker worker(int number) throws Exception {
        return targets.get(number % targets.size()).worker(number);
    }
}
