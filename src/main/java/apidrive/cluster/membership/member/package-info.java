/**
 * The member list and the identity of nodes.
 *
 * <p>A node is identified by its {@link NodeKey} and describes itself in a signed, numbered {@link Announcement}. On
 * every node, the valid announcement with the highest number wins. {@link SignedAnnouncementPolicy} decides which
 * announcements are admitted, and {@link RejectionCounts} counts rejections. {@link MemberTable} holds all known nodes
 * in arrays rather than objects, so that a million fit into 300 MB.
 */
package apidrive.cluster.membership.member;
