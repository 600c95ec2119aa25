/**
 * Small libraries for all layers, including the command line: ids and formats ({@code wire}, {@code tree},
 * {@code manifest}), errors ({@code problem}), settings ({@code config}), {@code sql}, background jobs ({@code job}),
 * queues and limits ({@code batch}), {@code mail}, the choice of a chunk's nodes ({@code placement}), and sizes and
 * times for people ({@code text}).
 */
package apidrive.common;
