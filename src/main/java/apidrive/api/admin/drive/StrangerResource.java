package apidrive.api.admin.drive;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.api.admin.AuditedActions;
import apidrive.chunk.postgres.LeaseOwnerTable;
import apidrive.common.owner.Owner;
import apidrive.common.owner.Strangers;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.right.Caller;
import apidrive.http.auth.AccessFilter;
import apidrive.http.limit.ClientAddresses;
import apidrive.object.owner.OwnerLimits;
import apidrive.object.owner.OwnerUsage;
import apidrive.object.owner.StrangersShare;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;

/** Shows what clients have stored without signing in, and what deleted accounts have left, and removes it. */
@Path("/api/admin/strangers")
@Produces(Format.JSON_TYPE)
public record StrangerResource(OwnerLimits limits, OwnerUsage usage, StrangersShare share, Remover remover,
        Audit audit) {
    private static final int MAX_ROWS = 100;
    private static final Pattern ACCOUNT_ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** Deletes what strangers have stored, in the directory and on all nodes. */
    @FunctionalInterface
    public interface Remover {
        void remove(Strangers strangers, Caller administrator);
    }

    /** What an address has stored, or all together. */
    private record Holdings(String id, OwnerUsage.Stored stored, LeaseOwnerTable.Count leased) {
        private long used() {
            return stored.used() + leased.chunks() * Chunk.MAX_BYTES;
        }

        private Document document() {
            return new Document().with("Bytes", stored.bytes() + leased.bytes()).with("Files", stored.files())
                    .with("Chunks", leased.chunks()).with("Used", used());
        }
    }

    /** Returns the sums, the limits, and the addresses and deleted accounts that have stored most. */
    @GET
    public Document list() {
        Map<String, LeaseOwnerTable.Count> leased = limits.recount();
        Map<String, OwnerUsage.Stored> stored = usage.ofStrangers();
        Function<String, Holdings> holdings = id -> new Holdings(id, stored.getOrDefault(id, OwnerUsage.Stored.NONE),
                leased.getOrDefault(id, LeaseOwnerTable.Count.NONE));
        List<Holdings> addresses = Stream.concat(stored.keySet().stream(), leased.keySet().stream()).distinct()
                .filter(id -> Owner.of(id).isStranger()).map(holdings)
                .sorted(Comparator.comparingLong(Holdings::used).reversed().thenComparing(Holdings::id)).toList();
        return holdings.apply(Owner.STRANGERS).document().with("Addresses", addresses.size())
                .with("Limit", share.ofAll().orElse(null)).with("AddressLimit", share.ofOneAddress().orElse(null))
                .with("Largest", addresses.stream().limit(MAX_ROWS).map(address ->
                        address.document().with("Client", Owner.of(address.id()).address().orElseThrow())).toList())
                .with("DeletedAccounts", deletedAccounts(leased));
    }

    /** Removes what all addresses have stored. */
    @DELETE
    public void removeAll(@Context HttpServletRequest request) {
        remove(Strangers.ALL, "all addresses", request);
    }

    /** Removes what one address has stored; for IPv6, its /64 network. Also takes the id of a deleted account. */
    @DELETE
    @Path("{address}")
    public void remove(@PathParam("address") String address, @Context HttpServletRequest request) {
        if (ACCOUNT_ID.matcher(address).matches() && usage.isDeleted(UUID.fromString(address))) {
            Strangers account = Strangers.ofAccount(UUID.fromString(address));
            remove(account, account.first(), request);
            return;
        }
        String client = ClientAddresses.canonical(address)
                .orElseThrow(() -> MALFORMED.because("'" + address + "' is not an IPv4 or IPv6 address, or the "
                        + "id of a deleted account"));
        remove(Strangers.at(client), client, request);
    }

    private List<Document> deletedAccounts(Map<String, LeaseOwnerTable.Count> leased) {
        return usage.ofDeletedAccounts().entrySet().stream()
                .map(left -> new Holdings(left.getKey(), left.getValue(),
                        leased.getOrDefault(left.getKey(), LeaseOwnerTable.Count.NONE)))
                .filter(left -> left.used() > 0).sorted(Comparator.comparingLong(Holdings::used).reversed())
                .limit(MAX_ROWS).map(left -> left.document()
                        .with("Account", Owner.of(left.id()).account().orElseThrow().toString())).toList();
    }

    private void remove(Strangers strangers, String subject, HttpServletRequest request) {
        new AuditedActions(audit).run(AccessFilter.actor(request), "remove-anonymous-data", subject,
                () -> remover.remove(strangers, AccessFilter.admin(request)));
    }
}
