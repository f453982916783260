package folkmoot.node.store;

import java.util.List;

/**
 * Stores some children of a parent, and discards the records of the others.
 *
 * @param places has the place among all children for each child of {@code staging}
 */
record SomeChildren(ChildStaging staging, List<Integer> places) implements ChildStaging {

  @Override
  public boolean isFinished() {
    return staging.isFinished();
  }

  @Override
  public void put(int child, byte[] key, byte[] value) {
    int place = places.indexOf(child);
    if (place >= 0) staging.put(place, key, value);
  }

  @Override
  public void write() {
    staging.write();
  }

  @Override
  public void finish(List<RecordLayout.Progress> progress) {
    staging.finish(places.stream().map(progress::get).toList());
  }

  @Override
  public void close() {
    staging.close();
  }
}
