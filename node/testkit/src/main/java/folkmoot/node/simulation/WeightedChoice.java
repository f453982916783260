package folkmoot.node.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Things to draw from, each as often as its weight says. */
final class WeightedChoice<T> {
  private final List<T> things = new ArrayList<>();

  WeightedChoice<T> with(int weight, T thing) {
    things.addAll(Collections.nCopies(weight, thing));
    return this;
  }

  T draw(Random chance) {
    return things.get(chance.nextInt(things.size()));
  }
}
