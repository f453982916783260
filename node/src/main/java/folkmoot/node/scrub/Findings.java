package folkmoot.node.scrub;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.LoggerFactory;

/** Holds the damage that an operator must know of, for the monitor. Any thread may call it. */
public final class Findings {
  private final ConcurrentSkipListMap<String, String> bySubject = new ConcurrentSkipListMap<>();

  void set(String subject, Optional<String> finding) {
    if (finding.isEmpty()) bySubject.remove(subject);
    else if (!finding.get().equals(bySubject.put(subject, finding.get())))
      LoggerFactory.getLogger(Findings.class).error("{}", finding.get());
  }

  public Optional<String> first() {
    return Optional.ofNullable(bySubject.firstEntry()).map(Map.Entry::getValue);
  }
}
