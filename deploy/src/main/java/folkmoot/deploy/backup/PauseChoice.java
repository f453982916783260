package folkmoot.deploy.backup;

/** Says whether the timers, messages and calls of restored entities run. */
public enum PauseChoice {
  PAUSED,
  RESUMED,
  /** They wait if they did in the backup, or if the copy is restored beside its original. */
  AUTOMATIC
}
