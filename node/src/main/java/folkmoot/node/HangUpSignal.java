package folkmoot.node;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets SIGHUP reload the files of the node that runs, instead of ending the JVM. */
final class HangUpSignal {
  private static final Logger LOG = LoggerFactory.getLogger(HangUpSignal.class);

  private volatile Optional<RunningNode> node = Optional.empty();

  /** A node that starts reads its files anyway, so until now the signal was only ignored. */
  void tell(RunningNode started) {
    node = Optional.of(started);
  }

  /**
   * The JDK keeps {@code sun.misc.Signal} for this purpose (JEP 260). It is called by reflection,
   * because the compiler's warning about it cannot be turned off.
   */
  void listen() {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      MethodHandle arrive =
          MethodHandles.lookup()
              .bind(this, "arrive", MethodType.methodType(void.class, Object.class));
      signal
          .getMethod("handle", signal, handler)
          .invoke(
              null,
              signal.getConstructor(String.class).newInstance("HUP"),
              MethodHandleProxies.asInterfaceInstance(handler, arrive));
    } catch (ReflectiveOperationException unsupported) {
      LOG.warn("SIGHUP will stop this node: its JVM cannot handle the signal", unsupported);
    }
  }

  void arrive(Object signal) {
    LOG.info("{}: the node reads its TLS and access files again", signal);
    node.ifPresent(RunningNode::reloadFiles);
  }
}
