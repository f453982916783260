package folkmoot.node;

import ch.qos.logback.classic.LoggerContext;
import com.typesafe.config.Config;
import folkmoot.node.logs.LogSetup;
import folkmoot.node.logs.StandardStreams;
import folkmoot.node.settings.CheckedSettings;
import folkmoot.node.settings.Misspellings;
import folkmoot.node.settings.NodeSettings;
import folkmoot.node.settings.TlsSettings;
import folkmoot.protocol.ShortenedException;
import java.io.IOException;
import java.security.Security;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one node until it is told to stop. Exit codes: 0 after SIGTERM; 1 if a part of the node
 * failed or a library is missing; 2 if a setting is wrong, the port is taken, or the data folder
 * cannot be used or belongs to another node or to a removed one.
 */
public final class Main {
  static {
    // The jar has no logback.xml, which would configure the logging of every program that uses it.
    System.getProperties().putIfAbsent("logback.configurationFile", "node-log.xml");
  }

  private static final Logger LOG = LoggerFactory.getLogger(Main.class);

  private Main() {}

  /** Takes its settings from the environment, see {@code reference.conf}. */
  public static void main(String[] arguments) {
    StandardStreams streams = StandardStreams.install();
    forgetAddressesSoon();
    Signal signal = Signal.listen();
    int code = run(signal);
    streams.drain();
    signal.done();
    Runtime.getRuntime().exit(code);
  }

  /**
   * Java remembers the address of a name for 30 seconds, and that there is none for 10. A node that
   * comes back with another address, as containers do, is to be found sooner. This must be set
   * before the first name is looked up.
   */
  private static void forgetAddressesSoon() {
    Security.setProperty("networkaddress.cache.ttl", "2");
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
  }

  private static int run(Signal signal) {
    try {
      Misspellings.refuseIn(System.getenv());
      Config config = CheckedSettings.load();
      NodeSettings settings = NodeSettings.read(config);
      LogSetup.apply(
          (LoggerContext) LoggerFactory.getILoggerFactory(),
          settings.where().nodeId(),
          settings.logFormat());
      HangUpSignal hangUp = new HangUpSignal();
      if (TlsSettings.read(config).isPresent()
          || !config.getString("folkmoot.gateway.access.file").isBlank()) hangUp.listen();
      NodeSupervisor supervisor = new NodeSupervisor(config, found -> found, hangUp::tell);
      signal.came().thenRun(supervisor::stop);
      return code(supervisor.run());
    } catch (IOException | RuntimeException refused) {
      LOG.debug("refused", refused);
      System.err.println("folkmoot: " + firstLine(refused));
      return 2;
    } catch (Error broken) {
      LOG.debug("broken", broken);
      System.err.println("folkmoot: the node cannot run here: " + firstLine(broken));
      return 1;
    }
  }

  private static int code(ExitReason how) {
    if (how instanceof ExitReason.WrongDisk not) {
      LOG.error("the node stops: {}", not.reason());
      System.err.println("folkmoot: " + not.reason());
      return 2;
    }
    if (how instanceof ExitReason.Failed failed) {
      LOG.error(
          "{} failed, the node stops",
          failed.part(),
          failed.cause().map(ShortenedException::of).orElse(null));
      System.err.printf(
          Locale.ROOT,
          "folkmoot: %s failed, the node stops: %s%n",
          failed.part(),
          failed.cause().map(Main::firstLine).orElse("it ended"));
      return 1;
    }
    LOG.info("stopped");
    return 0;
  }

  private static String firstLine(Throwable failure) {
    Throwable cause = failure;
    while (cause.getMessage() == null && cause.getCause() != null) cause = cause.getCause();
    String message = cause.getMessage() == null ? cause.toString() : cause.getMessage();
    return message.lines().findFirst().orElse(cause.toString());
  }

  /**
   * SIGTERM: the main thread stops the node, and the process then ends with 0 and not with 143,
   * which is what the JVM would make of it.
   *
   * @param came completed when the signal has come
   */
  private record Signal(CompletableFuture<ExitReason> came, CountDownLatch stopped) {
    static Signal listen() {
      Signal signal = new Signal(new CompletableFuture<>(), new CountDownLatch(1));
      Runtime.getRuntime().addShutdownHook(new Thread(signal::arrive, "stop-on-signal"));
      return signal;
    }

    private void arrive() {
      if (!came.complete(new ExitReason.Stopped())) return;
      try {
        stopped.await();
        Runtime.getRuntime().halt(0);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
    }

    /** The node is closed: if no signal came, the process ends with the code it ends with. */
    void done() {
      came.complete(new ExitReason.Stopped());
      stopped.countDown();
    }
  }
}
