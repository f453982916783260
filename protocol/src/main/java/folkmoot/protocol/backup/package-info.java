/**
 * Defines the records of a backup, and how a gateway reads them from the state of a group. This
 * package has no messages: an {@link folkmoot.protocol.backup.ExportRequest} travels as a scan.
 */
@Internal
package folkmoot.protocol.backup;

import folkmoot.protocol.Internal;
