/**
 * Backups that run by themselves, and the watch over all backups. A run has its own lease in the directory, not the
 * lock of the jobs, because only one node can write to a folder. The lease only saves work: restore points stay intact
 * if two nodes run at once.
 */
package apidrive.backup.plan;
