/**
 * Keeps slow clients from occupying the node. {@link SlowClientFilter} makes each request asynchronous, and gives the
 * routes ordinary blocking streams on top of the container's non-blocking ones.
 *
 * <p>An {@code Exchange} receives a small body, or the start of a large one, without a thread. Then {@code Workers}
 * runs the route. The exchange sends the end of the answer and discards an unread body, again without a thread. Only a
 * route that streams waits for its client, on a thread of the node, and gives way if it is slow while others wait.
 *
 * <p>A client that sends many requests has a share of the threads, and only a few of its requests run at a time.
 *
 * <p>Rejected: the container's blocking streams, because a blocked read or write cannot be cancelled. Also rejected: a
 * minimum data rate that always applies, because it would end a paused transfer on an idle node.
 */
package apidrive.http.connection;
