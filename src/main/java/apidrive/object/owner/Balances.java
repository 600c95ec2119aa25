package apidrive.object.owner;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

import apidrive.chunk.postgres.LeaseOwnerTable;
import apidrive.common.owner.Owner;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.SqlFailure;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What this node last knew about the usage of owners in the directory. Thread-safe. */
final class Balances {
    private static final Logger LOG = LoggerFactory.getLogger(Balances.class);

    private static final long MAX_ACCOUNTS = 10_000;
    private static final Duration FRESH = Duration.ofSeconds(1);  // saves a query for each chunk of an account

    private record Known(OwnerUsage.Balance balance, long nanos) {
    }

    private final OwnerUsage usage;
    private final BooleanSupplier isDirectoryUp;
    private final Cache<String, Known> accounts =
            Caffeine.newBuilder().maximumSize(MAX_ACCOUNTS).executor(Runnable::run).build();
    private volatile Map<String, Long> strangers = new ConcurrentHashMap<>();

    Balances(OwnerUsage usage, BooleanSupplier isDirectoryUp) {
        this.usage = usage;
        this.isDirectoryUp = isDirectoryUp;
    }

    /** Returns the last known balance. An unknown owner has used nothing, and has no quota. */
    OwnerUsage.Balance lastKnown(Owner owner) {
        return Optional.ofNullable(accounts.getIfPresent(owner.id())).map(Known::balance)
                .orElseGet(() -> new OwnerUsage.Balance(strangers.getOrDefault(owner.id(), 0L), Optional.empty(),
                        strangers.getOrDefault(Owner.STRANGERS, 0L), 0, 0, false));
    }

    void remember(Owner owner, OwnerUsage.Balance balance) {
        if (owner.isStranger()) {
            strangers.put(owner.id(), balance.used());
            strangers.put(Owner.STRANGERS, balance.ofAll());
        } else {
            accounts.put(owner.id(), new Known(balance, System.nanoTime()));
        }
    }

    /** Asks the directory, and throws if it is away. */
    OwnerUsage.Balance read(Owner owner) {
        OwnerUsage.Balance balance = usage.balance(owner);
        remember(owner, balance);
        return balance;
    }

    /** Asks the directory about an account, unless it has just answered or is away. Never throws. */
    void readIfStale(Owner account) {
        Known known = accounts.getIfPresent(account.id());
        if (known == null || System.nanoTime() - known.nanos() > FRESH.toNanos()) {
            ifUp(() -> read(account));
        }
    }

    /** Gives the directory a count of the chunks, and reads all addresses, unless it is away. Never throws. */
    void exchange(Map<String, LeaseOwnerTable.Count> leases) {
        ifUp(() -> {
            usage.saveLeases(leases);
            Map<String, Long> read = new ConcurrentHashMap<>();
            usage.ofStrangers().forEach((id, stored) -> read.put(id, stored.used()));
            strangers = read;
        });
    }

    private void ifUp(Runnable call) {
        try {
            if (isDirectoryUp.getAsBoolean()) {
                call.run();
            }
        } catch (SqlFailure | ProblemException e) {
            LOG.debug("the last known usage applies, because the directory failed", e);
        }
    }
}
