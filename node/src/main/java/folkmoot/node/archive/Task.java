package folkmoot.node.archive;

/**
 * Each task of the archiver has at most one timer, one problem, and one open call of the target.
 * The first problem is the one shown.
 */
enum Task {
  LOG,
  IMAGE,
  ROUND,
  RETENTION,
  FORK
}
