/** The command that rewinds a folder. The server plans and runs the rewind; the command only asks and reports. */
package apidrive.client.files.rewind;
