package apidrive.cluster.replication;

import apidrive.cluster.replication.replica.HealQueue;
import apidrive.cluster.replication.replica.HealQueueContract;

class MemoryHealQueueTest extends HealQueueContract {
    @Override
    public HealQueue emptyQueue() {
        return new MemoryHealQueue(SELF);
    }
}
