package apidrive.app;

import java.util.List;

import apidrive.api.admin.drive.BackupResource;
import apidrive.cluster.transport.PeerRoute;
import apidrive.directory.account.Audit;
import apidrive.drive.backup.RestoreRoute;
import apidrive.drive.backup.SegmentReader;

/** The part of a node that serves the commands {@code backup} and {@code restore-backup}. */
record BackupModule(NodeContext context, StorageModules storage, PieceModule pieces) {
    BackupResource resource() {
        SegmentReader segments =
                new SegmentReader(storage.objects().reader(), storage.replication().chunks(), pieces.reader());
        return new BackupResource(context.directoryDatabase(), () -> context.keys().master().orElseThrow(), segments,
                new Audit(context.directory().connection(), context.config().url()));
    }

    /** None in an open network, where strangers can sign calls too. */
    List<PeerRoute> peerRoutes() {
        MembershipModule network = storage.network();
        NetworkCapacity capacity = storage.objects().owners().networkCapacity();
        return !network.isClosed() ? List.of() : List.of(new RestoreRoute(storage.replication().chunks(),
                network.view(), capacity, context.directory().connection()::state));
    }
}
