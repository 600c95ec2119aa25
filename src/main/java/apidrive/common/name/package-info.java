/**
 * The one rule for the names of files and folders, which the node and the client share. A name is stored byte for
 * byte. Refusing or repairing odd names at the door was rejected: a sync would then lose files. So each place that
 * cannot carry a character, such as a terminal, a header or XML, escapes it.
 */
package apidrive.common.name;
