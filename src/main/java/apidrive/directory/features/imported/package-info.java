/** The files and folders that an import brings, with the authors and times that they had before. */
package apidrive.directory.features.imported;
