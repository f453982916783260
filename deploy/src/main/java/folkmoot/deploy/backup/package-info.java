/**
 * Makes and restores backups. {@link folkmoot.deploy.backup.Backup} writes the export of each
 * partition to a zip file. {@link folkmoot.deploy.backup.Restore} compares that file with the
 * exports of a cluster, and writes what is missing. Both hold only a few pages in memory.
 */
package folkmoot.deploy.backup;
