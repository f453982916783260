package folkmoot.gateway.outgoing;

import com.typesafe.config.ConfigFactory;
import folkmoot.gateway.ParticipantSettings;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLException;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.event.NoLogging;
import org.apache.pekko.http.javadsl.ClientTransport;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.OutgoingConnection;
import org.apache.pekko.http.javadsl.OutgoingConnectionBuilder;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.model.headers.RawRequestURI;
import org.apache.pekko.http.javadsl.settings.ClientConnectionSettings;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Sends each call to a participant once, on a connection of its own. The connection pool of Pekko
 * HTTP cannot withdraw a request: it would send or hold it after its timeout.
 */
final class HttpCalls {
  private static final int MAX_ANSWER_BYTES = 64 << 10;
  private static final String TUNING =
      """
      pekko.http.client {
        user-agent-header = folkmoot
        idle-timeout = infinite
        parsing { modeled-header-parsing = off, max-response-reason-length = 256 }
      }""";

  private final ActorSystem system;
  private final ParticipantSettings participant;
  private final ClientConnectionSettings tuning;
  private final Executor blocking;
  private final boolean isSecure;
  private final int port;

  HttpCalls(ActorSystem system, ParticipantSettings participant) {
    this.system = system;
    this.participant = participant;
    this.tuning =
        ClientConnectionSettings.create(
            ConfigFactory.parseString(TUNING).withFallback(system.settings().config()));
    this.blocking = system.dispatchers().lookup("pekko.actor.default-blocking-io-dispatcher");
    URI url = participant.url();
    this.isSecure = url.getScheme().equals("https");
    this.port = url.getPort() > 0 ? url.getPort() : isSecure ? 443 : 80;
  }

  /** Completes normally, at the timeout of the call at the latest. */
  CompletionStage<CallResult> send(CallRequest call) {
    return PathRule.join(participant.url(), call.path())
        .map(url -> new Exchange(call, url).start())
        .orElseGet(
            () ->
                CompletableFuture.completedFuture(
                    new CallResult.Rejected("the path is not allowed")));
  }

  /** Holds the state of one call. */
  private final class Exchange {
    private final CallRequest call;
    private final URI url;
    private final CompletableFuture<CallResult> result = new CompletableFuture<>();
    private final SharedKillSwitch socket = KillSwitches.shared("call");

    /** The status decides, even if the body never ends. */
    private volatile Optional<CallResult> byStatus = Optional.empty();

    Exchange(CallRequest call, URI url) {
      this.call = call;
      this.url = url;
    }

    CompletionStage<CallResult> start() {
      Cancellable timer =
          system
              .scheduler()
              .scheduleOnce(
                  call.timeout(),
                  () -> fail("no answer within " + call.timeout().toMillis() + " ms"),
                  system.dispatcher());
      blocking.execute(this::resolve);
      return result.whenComplete(
          (told, never) -> {
            timer.cancel();
            // An orderly close could wait forever for the participant.
            socket.abort(new IOException("the call has ended"));
          });
    }

    private void resolve() {
      if (result.isDone()) return;
      try {
        // The second call turns an IPv4-mapped address into an IPv4 address.
        InetAddress address =
            InetAddress.getByAddress(InetAddress.getByName(url.getHost()).getAddress());
        AddressRule.objection(address).ifPresent(this::fail);
        if (!result.isDone()) connect(new InetSocketAddress(address, port));
      } catch (UnknownHostException | RuntimeException failure) {
        fail(describe(failure));
      }
    }

    private void connect(InetSocketAddress address) {
      // Pekko HTTP would log parts of a malformed answer, which may repeat a secret.
      OutgoingConnectionBuilder connection =
          Http.get(system)
              .connectionTo(url.getHost())
              .toPort(port)
              .withClientConnectionSettings(
                  tuning
                      .withConnectingTimeout(call.timeout())
                      .withTransport(new PinnedTransport(address, socket)))
              .logTo(NoLogging.getInstance());
      Source.single(request())
          .via(isSecure ? connection.https() : connection.http())
          .flatMapConcat(this::read)
          .addAttributes(
              Attributes.createLogLevels(
                  Attributes.logLevelOff(), Attributes.logLevelOff(), Attributes.logLevelOff()))
          .runWith(Sink.head(), system)
          .whenComplete(
              (told, failure) -> {
                if (failure == null) result.complete(told);
                else fail(describe(failure));
              });
    }

    private HttpRequest request() {
      List<HttpHeader> headers = new ArrayList<>();
      headers.add(RawRequestURI.create(url.getRawPath()));
      headers.add(Connection.create("close"));
      headers.add(RawHeader.create("Idempotency-Key", call.idempotencyKey()));
      headers.add(RawHeader.create("Saga-Step", call.step()));
      participant.headers().forEach((name, value) -> headers.add(RawHeader.create(name, value)));
      HttpRequest request =
          HttpRequest.create()
              .withMethod(HttpMethods.lookup(call.method()).orElseThrow())
              .withHeaders(headers);
      return call.body().length == 0
          ? request
          : request.withEntity(ContentTypes.APPLICATION_JSON, call.body());
    }

    private Source<CallResult, Object> read(HttpResponse answer) {
      byStatus = Optional.of(interpret(answer, ""));
      return answer
          .entity()
          .getDataBytes()
          .scan(ByteString.emptyByteString(), ByteString::concat)
          .takeWhile(body -> body.size() < MAX_ANSWER_BYTES, true)
          .reduce((shorter, longer) -> longer)
          .map(body -> interpret(answer, body.utf8String()));
    }

    private CallResult interpret(HttpResponse answer, String body) {
      return AnswerRule.result(
          answer.status().intValue(),
          answer.getHeader("Retry-After").map(HttpHeader::value).orElse(""),
          body,
          participant.headers().values());
    }

    private void fail(String why) {
      result.complete(byStatus.orElse(new CallResult.Failed(why, Duration.ZERO)));
    }
  }

  /** The message of a failure may have addresses and parts of the answer, so it is not used. */
  private static String describe(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof UnknownHostException) return "its host name has no address";
      if (cause instanceof ConnectException) return "it accepts no connection";
      if (cause instanceof SSLException) return "TLS has failed: check its certificate";
    }
    return "the connection ended without a valid answer";
  }

  /**
   * Connects to the address that was checked, and lets the call close the socket below HTTP and
   * TLS.
   */
  private static final class PinnedTransport extends ClientTransport {
    private final InetSocketAddress address;
    private final SharedKillSwitch socket;

    PinnedTransport(InetSocketAddress address, SharedKillSwitch socket) {
      this.address = address;
      this.socket = socket;
    }

    @Override
    public Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> connectTo(
        String host, int port, ClientConnectionSettings settings, ActorSystem system) {
      ClientTransport tcp =
          ClientTransport.withCustomResolver(
              (name, number) -> CompletableFuture.completedFuture(address));
      return Flow.fromGraph(socket.<ByteString>flow())
          .viaMat(tcp.connectTo(host, port, settings, system), Keep.right())
          .via(socket.flow());
    }
  }
}
