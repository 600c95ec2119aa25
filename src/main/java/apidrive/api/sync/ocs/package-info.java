/** The envelope of the Open Collaboration Services (OCS), in which the sync apps get all that is not WebDAV. */
package apidrive.api.sync.ocs;
