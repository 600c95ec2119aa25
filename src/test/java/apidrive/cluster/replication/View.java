package apidrive.cluster.replication;

import apidrive.cluster.replication.replica.ClusterView;

/** A simulated node's view of its peers. */
interface View extends ClusterView {
    /** Starts the periodic updates. */
    void start();

    /** Updates the view now, as far as possible. Called when the faults end. */
    void refresh();
}
