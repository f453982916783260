/** Runs a process while a lock of the cluster is held, for {@code moot lock}. */
package folkmoot.deploy.lock;
