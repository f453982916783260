/** Finds damage before the data are needed: reads the disk, and compares copies, once a day. */
package folkmoot.node.scrub;
