/**
 * Small XML documents as trees of texts, which S3, the sync apps and the original API Drive exchange. A DOM was
 * rejected: these documents need no mixed content, and some clients depend on the exact prefixes and escapes that are
 * written.
 */
package apidrive.common.xml;
