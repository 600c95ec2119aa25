/**
 * Admits requests, as {@link apidrive.common.gate} describes. {@link GateFilter} makes each request asynchronous, and
 * gives the routes ordinary blocking streams on top of the container's non-blocking ones.
 *
 * <p>An {@code Exchange} receives a small body, or the start of a large one, without a thread. It then waits for its
 * {@code Place} in the {@link Gate}, and runs the route. It sends the end of the answer and discards an unread body,
 * again without a thread. Only a route that streams waits for its client, on a thread of the node. {@code Evictions}
 * ends such a route if it is slow while others wait.
 *
 * <p>Rejected: the container's blocking streams, because a blocked read or write cannot be cancelled. Also rejected: a
 * minimum data rate that always applies, because it would end a paused transfer on an idle node.
 */
package apidrive.http.connection;
