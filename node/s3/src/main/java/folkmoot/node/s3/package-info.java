/** Stores an archive in Amazon S3, or in another store with the same API. */
package folkmoot.node.s3;
