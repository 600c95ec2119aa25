package apidrive.replication;

import apidrive.replication.replica.HealQueue;
import apidrive.replication.replica.HealQueueContract;

class MemoryHealQueueTest extends HealQueueContract {
    @Override
    public HealQueue emptyQueue() {
        return new MemoryHealQueue(SELF);
    }
}
