package apidrive.app;

/** The modules that store bytes, from the bottom up. Files, protocols and the admin API build on them. */
record StorageModules(ChunkModule local, MembershipModule network, ReplicationModule replication,
        ObjectModule objects) {
}
