-- Views for people and programs. They run with the rights of their owner, so a reader needs only USAGE on this schema
-- and SELECT on the views.
CREATE SCHEMA IF NOT EXISTS apidrive_view;

COMMENT ON SCHEMA apidrive_view IS 'A stable interface: views keep their columns, and new columns are appended';

CREATE VIEW apidrive_view.chunks AS
SELECT id, size, encode(digest, 'hex') AS sha256, apidrive.real_time(stored_at) AS stored_at,
       apidrive.real_time(leased_until) AS leased_until, is_pinned, apidrive.real_time(damaged_at) AS damaged_at,
       apidrive.real_time(checked_at) AS checked_at, expiry_partition, copies
  FROM apidrive.chunk;

COMMENT ON VIEW apidrive_view.chunks IS
    'One row per chunk on this node, expired chunks included until their slot is freed';
COMMENT ON COLUMN apidrive_view.chunks.id IS 'Id of the chunk';
COMMENT ON COLUMN apidrive_view.chunks.size IS 'Size in bytes';
COMMENT ON COLUMN apidrive_view.chunks.sha256 IS 'SHA-256 of the bytes';
COMMENT ON COLUMN apidrive_view.chunks.stored_at IS 'When the chunk was stored';
COMMENT ON COLUMN apidrive_view.chunks.leased_until IS
    'End of the lease, which each retrieval extends; in the past if the chunk has none';
COMMENT ON COLUMN apidrive_view.chunks.is_pinned IS
    'Whether a file or object needs the chunk, which keeps it without a lease';
COMMENT ON COLUMN apidrive_view.chunks.damaged_at IS
    'When the bytes were found not to match the SHA-256; null: they match';
COMMENT ON COLUMN apidrive_view.chunks.checked_at IS 'When the bytes last matched the SHA-256; null: not read yet';
COMMENT ON COLUMN apidrive_view.chunks.expiry_partition IS
    'Number of the partition that holds the bytes; 0: the one for pinned chunks';
COMMENT ON COLUMN apidrive_view.chunks.copies IS 'Copies that the network should have';

CREATE VIEW apidrive_view.expiry_calendar AS
SELECT ((leased_until + (SELECT apidrive.real_time(now()) - now())) AT TIME ZONE 'UTC')::date AS day,
       count(*) AS chunks, sum(size)::bigint AS bytes, sum(apidrive.chunk_room(expiry_partition, size)) AS room
  FROM apidrive.chunk
 WHERE NOT is_pinned
 GROUP BY 1;

COMMENT ON VIEW apidrive_view.expiry_calendar IS
    'One row per day on which chunks expire, unless their leases are extended';
COMMENT ON COLUMN apidrive_view.expiry_calendar.day IS 'Day in UTC';
COMMENT ON COLUMN apidrive_view.expiry_calendar.chunks IS 'Number of chunks that expire on this day';
COMMENT ON COLUMN apidrive_view.expiry_calendar.bytes IS 'Bytes of these chunks';
COMMENT ON COLUMN apidrive_view.expiry_calendar.room IS 'Bytes of the slots that these chunks take; a slot has 65,536';

CREATE VIEW apidrive_view.expiry_partitions AS
SELECT expiry_partition, apidrive.real_time(starts_at) AS starts_at, apidrive.real_time(ends_at) AS ends_at,
       'apidrive.' || relname AS partition, pg_total_relation_size(pg_class.oid) AS bytes
  FROM (SELECT expiry_partition, starts_at, ends_at FROM apidrive.expiry_partition
        UNION ALL SELECT 0, NULL, NULL) AS expiry_partitions
  JOIN pg_class ON relname = 'chunk_data_' || expiry_partition
  JOIN pg_namespace ON pg_namespace.oid = relnamespace AND nspname = 'apidrive';

COMMENT ON VIEW apidrive_view.expiry_partitions IS 'One row per partition of chunk_data';
COMMENT ON COLUMN apidrive_view.expiry_partitions.expiry_partition IS
    'Number of the partition; 0: the one for pinned chunks';
COMMENT ON COLUMN apidrive_view.expiry_partitions.starts_at IS
    'The partition holds chunks whose lease ends at this time or later; null: the one for pinned chunks';
COMMENT ON COLUMN apidrive_view.expiry_partitions.ends_at IS
    'The partition is dropped soon after this time; null: never';
COMMENT ON COLUMN apidrive_view.expiry_partitions.partition IS 'Name of the table';
COMMENT ON COLUMN apidrive_view.expiry_partitions.bytes IS 'Size on disk in bytes, indexes included';

CREATE VIEW apidrive_view.slots AS
SELECT ceil(sum(room) / 65536)::bigint AS used, sum(bytes)::bigint AS bytes,
       (SELECT count(*) FROM apidrive.deferred_delete) AS deferred_deletes
  FROM apidrive.slot_shard;

COMMENT ON VIEW apidrive_view.slots IS 'One row: the slots in use; APIDRIVE_SLOTS sets how many there are';
COMMENT ON COLUMN apidrive_view.slots.used IS
    'Slots in use, rounded up: one for each single chunk; pieces and the chunks of files count by their size';
COMMENT ON COLUMN apidrive_view.slots.bytes IS 'Bytes of all chunks and pieces';
COMMENT ON COLUMN apidrive_view.slots.deferred_deletes IS 'Deleted chunks whose bytes are still on disk';

CREATE VIEW apidrive_view.pins AS
SELECT pin, chunk FROM apidrive.pin;

COMMENT ON VIEW apidrive_view.pins IS
    'One row per pin and chunk on this node: the chunk is kept for the file or object that has the pin';
COMMENT ON COLUMN apidrive_view.pins.pin IS
    'Id of the pin; begins with the first 8 bytes of the id of the node that releases it';
COMMENT ON COLUMN apidrive_view.pins.chunk IS 'Id of the chunk';

CREATE VIEW apidrive_view.shared AS
SELECT count(*) FILTER (WHERE uses > 1) AS chunks, COALESCE(sum(size) FILTER (WHERE uses > 1), 0)::bigint AS bytes,
       COALESCE(sum(size * uses), 0)::bigint AS logical_bytes
  FROM (SELECT size, (SELECT count(*) FROM apidrive.pin WHERE pin.chunk = chunk.id)
                     + (leased_until + (SELECT apidrive.real_time(now()) - now()) > now())::integer AS uses
          FROM apidrive.chunk) AS used;

COMMENT ON VIEW apidrive_view.shared IS
    'One row: the chunks that several files or objects contain; a lease counts as an object';
COMMENT ON COLUMN apidrive_view.shared.chunks IS 'Number of these chunks';
COMMENT ON COLUMN apidrive_view.shared.bytes IS 'Bytes of these chunks';
COMMENT ON COLUMN apidrive_view.shared.logical_bytes IS
    'Bytes of all chunks, counted once for each file and object that contains them';

CREATE VIEW apidrive_view.consumers AS
SELECT usage.client, usage.period_start, usage.chunks, allowed.client IS NOT NULL AS has_own_limit,
       allowed.chunks AS own_limit
  FROM apidrive.client_usage AS usage LEFT JOIN apidrive.client_limit AS allowed USING (client);

COMMENT ON VIEW apidrive_view.consumers IS 'One row per client address and period of the rate limit';
COMMENT ON COLUMN apidrive_view.consumers.client IS 'Address of the client; for IPv6 its /64 network';
COMMENT ON COLUMN apidrive_view.consumers.period_start IS 'Start of the period';
COMMENT ON COLUMN apidrive_view.consumers.chunks IS 'Chunks that the client stored in the period';
COMMENT ON COLUMN apidrive_view.consumers.has_own_limit IS 'Whether an administrator set a limit for this address';
COMMENT ON COLUMN apidrive_view.consumers.own_limit IS
    'That limit, in chunks per period; null: none was set, or no limit applies';

CREATE VIEW apidrive_view.peers AS
SELECT id, url, zone, group_name, CASE WHEN declared = 'left' THEN 'left'
                                       WHEN observed IN ('suspect', 'dead') THEN observed
                                       ELSE declared END AS state,
       since, slots, weight, preferred, version, sequence, id = (SELECT node.id FROM apidrive.node) AS is_this_node,
       CASE WHEN directory IS NULL THEN 'storage' ELSE 'full' END AS role
  FROM apidrive.peer;

COMMENT ON VIEW apidrive_view.peers IS 'One row per node of the network, as this node saw it some seconds ago';
COMMENT ON COLUMN apidrive_view.peers.id IS 'Id of the node';
COMMENT ON COLUMN apidrive_view.peers.url IS 'URL at which other nodes reach the node';
COMMENT ON COLUMN apidrive_view.peers.zone IS 'Zone of the node; copies of a chunk are spread over zones';
COMMENT ON COLUMN apidrive_view.peers.group_name IS 'Group under which the node is listed (APIDRIVE_GROUP)';
COMMENT ON COLUMN apidrive_view.peers.state IS
    'suspect or dead if the node does not answer, else active, read-only, draining or left';
COMMENT ON COLUMN apidrive_view.peers.since IS 'When the node started or stopped answering';
COMMENT ON COLUMN apidrive_view.peers.slots IS 'Number of slots of the node';
COMMENT ON COLUMN apidrive_view.peers.weight IS
    'Share of the network''s chunks, relative to the weights of other nodes';
COMMENT ON COLUMN apidrive_view.peers.preferred IS 'Whether clients should ask this node first';
COMMENT ON COLUMN apidrive_view.peers.version IS 'Version of API Drive that the node runs';
COMMENT ON COLUMN apidrive_view.peers.sequence IS 'Number of the last announcement of the node';
COMMENT ON COLUMN apidrive_view.peers.is_this_node IS 'Whether the row is the node of this database';
COMMENT ON COLUMN apidrive_view.peers.role IS 'full: the node answers every request; storage: it only keeps chunks';

CREATE VIEW apidrive_view.blocks AS
SELECT chunk, apidrive.real_time(changed_at) AS since, has_bytes FROM apidrive.block_list WHERE is_blocked;

COMMENT ON VIEW apidrive_view.blocks IS 'One row per blocked chunk: no node stores or serves it';
COMMENT ON COLUMN apidrive_view.blocks.chunk IS 'Id of the chunk; this node need not have it';
COMMENT ON COLUMN apidrive_view.blocks.since IS 'When this node learned that the chunk is blocked';
COMMENT ON COLUMN apidrive_view.blocks.has_bytes IS
    'Whether the bytes are still to be deleted, which happens a day after this node learned of the block';

CREATE VIEW apidrive_view.heal_queue AS
SELECT heal.chunk, heal.node, cardinality(heal.sources) + (chunk.id IS NOT NULL)::integer AS copies_known,
       heal.attempts, apidrive.real_time(heal.created_at) AS created_at, apidrive.real_time(heal.due_at) AS due_at,
       heal.last_error
  FROM apidrive.heal LEFT JOIN apidrive.chunk ON chunk.id = heal.chunk AND chunk.damaged_at IS NULL;

COMMENT ON VIEW apidrive_view.heal_queue IS 'One row per missing copy: the node lacks the chunk';
COMMENT ON COLUMN apidrive_view.heal_queue.chunk IS 'Id of the chunk';
COMMENT ON COLUMN apidrive_view.heal_queue.node IS 'Id of the node that lacks the chunk';
COMMENT ON COLUMN apidrive_view.heal_queue.copies_known IS 'Copies known on this and other nodes';
COMMENT ON COLUMN apidrive_view.heal_queue.attempts IS 'Number of attempts to make the copy';
COMMENT ON COLUMN apidrive_view.heal_queue.created_at IS 'When the missing copy was recorded';
COMMENT ON COLUMN apidrive_view.heal_queue.due_at IS 'When the next attempt may start';
COMMENT ON COLUMN apidrive_view.heal_queue.last_error IS 'Why the last attempt failed; null: none has failed';

CREATE VIEW apidrive_view.under_replicated AS
SELECT chunk, count(*) AS missing, max(copies_known) AS known
  FROM apidrive_view.heal_queue
 GROUP BY chunk;

COMMENT ON VIEW apidrive_view.under_replicated IS 'One row per chunk that lacks copies';
COMMENT ON COLUMN apidrive_view.under_replicated.chunk IS 'Id of the chunk';
COMMENT ON COLUMN apidrive_view.under_replicated.missing IS 'Number of missing copies';
COMMENT ON COLUMN apidrive_view.under_replicated.known IS 'Number of known copies';

CREATE VIEW apidrive_view.copies AS
SELECT wanted, known, chunks, replication_status.at
  FROM apidrive.replication_status_copies CROSS JOIN apidrive.replication_status;

COMMENT ON VIEW apidrive_view.copies IS
    'Number of chunks by wanted and known copies: chunks on this node, and others known to lack a copy';
COMMENT ON COLUMN apidrive_view.copies.wanted IS
    'Copies that the network should have; null: unknown, as this node does not have the chunks';
COMMENT ON COLUMN apidrive_view.copies.known IS 'Copies known on nodes that answer';
COMMENT ON COLUMN apidrive_view.copies.chunks IS 'Number of chunks';
COMMENT ON COLUMN apidrive_view.copies.at IS 'When the copies were counted';

CREATE VIEW apidrive_view.risk AS
SELECT COALESCE(peers.id, replication_status_risk.server) AS server, peers.url, peers.state,
       COALESCE(replication_status_risk.chunks, 0) AS chunks, replication_status.at
  FROM apidrive_view.peers FULL JOIN apidrive.replication_status_risk ON replication_status_risk.server = peers.id
 CROSS JOIN apidrive.replication_status;

COMMENT ON VIEW apidrive_view.risk IS 'One row per node: the chunks that would be lost if it left';
COMMENT ON COLUMN apidrive_view.risk.server IS 'Id of the node';
COMMENT ON COLUMN apidrive_view.risk.url IS 'URL at which other nodes reach the node';
COMMENT ON COLUMN apidrive_view.risk.state IS 'As in apidrive_view.peers';
COMMENT ON COLUMN apidrive_view.risk.chunks IS 'Chunks without a known copy on another node that answers';
COMMENT ON COLUMN apidrive_view.risk.at IS 'When the copies were counted';

CREATE VIEW apidrive_view.partitions AS
SELECT complete, partitions, chunks, replication_status.at
  FROM apidrive.replication_status_partitions CROSS JOIN apidrive.replication_status;

COMMENT ON VIEW apidrive_view.partitions IS
    'Number of partitions of the id space that this node replicates, by complete copies';
COMMENT ON COLUMN apidrive_view.partitions.complete IS 'Copies of the partition known to be complete';
COMMENT ON COLUMN apidrive_view.partitions.partitions IS 'Number of partitions';
COMMENT ON COLUMN apidrive_view.partitions.chunks IS 'Chunks of these partitions on this node';
COMMENT ON COLUMN apidrive_view.partitions.at IS 'When the copies were counted';

CREATE VIEW apidrive_view.comparisons AS
SELECT server, at, different, error FROM apidrive.replication_status_comparison;

COMMENT ON VIEW apidrive_view.comparisons IS 'One row per peer that answers: the result of the last sync with it';
COMMENT ON COLUMN apidrive_view.comparisons.server IS 'Id of the peer';
COMMENT ON COLUMN apidrive_view.comparisons.at IS 'When the two nodes were compared';
COMMENT ON COLUMN apidrive_view.comparisons.different IS 'Partitions of the id space in which the two nodes differed';
COMMENT ON COLUMN apidrive_view.comparisons.error IS 'Why the comparison failed; null: it succeeded';

CREATE VIEW apidrive_view.objects AS
SELECT object.root, object.size, encode(sha1, 'hex') AS sha1, encode(sha256, 'hex') AS sha256,
       encode(sha512, 'hex') AS sha512, media_type, file_name, apidrive.real_time(chunk.stored_at) AS stored_at
  FROM apidrive.object JOIN apidrive.chunk ON chunk.id = object.root;

COMMENT ON VIEW apidrive_view.objects IS
    'One row per object whose root chunk is on this node, the bytes of files included';
COMMENT ON COLUMN apidrive_view.objects.root IS 'Id of the root chunk, by which clients retrieve the object';
COMMENT ON COLUMN apidrive_view.objects.size IS 'Size in bytes';
COMMENT ON COLUMN apidrive_view.objects.sha1 IS 'SHA-1 of the bytes';
COMMENT ON COLUMN apidrive_view.objects.sha256 IS 'SHA-256 of the bytes';
COMMENT ON COLUMN apidrive_view.objects.sha512 IS 'SHA-512 of the bytes';
COMMENT ON COLUMN apidrive_view.objects.media_type IS 'Media type that the client gave';
COMMENT ON COLUMN apidrive_view.objects.file_name IS 'File name that the client gave; null: none';
COMMENT ON COLUMN apidrive_view.objects.stored_at IS 'When this node got the root chunk';

CREATE VIEW apidrive_view.unreachable_owners AS
SELECT unreachable_owner.owner, apidrive.real_time(unreachable_owner.since) AS since,
       (SELECT min(url) FROM apidrive.peer WHERE left(directory::text, 18) = left(owner::text, 18)) AS url,
       (SELECT count(DISTINCT chunk) FROM apidrive.pin
         WHERE pin BETWEEN overlay(owner::text PLACING '0000-000000000000' FROM 20)::uuid
                       AND overlay(owner::text PLACING 'ffff-ffffffffffff' FROM 20)::uuid) AS chunks
  FROM apidrive.unreachable_owner;

COMMENT ON VIEW apidrive_view.unreachable_owners IS
    'One row per unreachable directory whose files and objects still have chunks pinned here';
COMMENT ON COLUMN apidrive_view.unreachable_owners.owner IS
    'The first 8 bytes of the directory''s id, followed by zeros';
COMMENT ON COLUMN apidrive_view.unreachable_owners.since IS 'When it first failed to answer';
COMMENT ON COLUMN apidrive_view.unreachable_owners.url IS 'URL of a node that serves it; null: none is known';
COMMENT ON COLUMN apidrive_view.unreachable_owners.chunks IS 'Number of chunks that it has pinned here';
