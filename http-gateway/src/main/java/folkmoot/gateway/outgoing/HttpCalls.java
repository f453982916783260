package folkmoot.gateway.outgoing;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.client.tracing.Tracing;
import folkmoot.client.transport.TlsHandshake;
import folkmoot.client.transport.Urls;
import folkmoot.gateway.ParticipantSettings;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.call.Participants;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Cancellable;

/**
 * Sends each call to a participant once, on a connection and a thread of its own. A pool could not
 * withdraw a request: it would send or hold it after its timeout. {@link ParticipantCaller} limits
 * the number of calls.
 */
final class HttpCalls implements Participants {
  /** Looks up the addresses of a host. */
  interface Resolver {
    InetAddress[] resolve(String host) throws UnknownHostException;
  }

  private final ActorSystem system;
  private final ParticipantSettings participant;
  private final Resolver resolver;
  private final Tracing tracing;
  private final ThreadPoolExecutor threads;
  private final boolean isSecure;
  private final String host;
  private final int port;

  HttpCalls(
      ActorSystem system, ParticipantSettings participant, Tracing tracing, Resolver resolver) {
    this.tracing = tracing;
    this.system = system;
    this.participant = participant;
    this.resolver = resolver;
    // A lookup of a name cannot be ended, so its thread may outlive the call.
    int most = participant.maxInFlight();
    this.threads =
        new ThreadPoolExecutor(
            most, most, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), this::newThread);
    threads.allowCoreThreadTimeOut(true);
    system.registerOnTermination((Runnable) threads::shutdown);
    URI url = participant.url();
    this.isSecure = url.getScheme().equals("https");
    this.host = Urls.host(url);
    this.port = Urls.port(url) > 0 ? Urls.port(url) : isSecure ? 443 : 80;
  }

  private Thread newThread(Runnable task) {
    Thread thread = new Thread(task, "participant-" + participant.name());
    thread.setDaemon(true);
    return thread;
  }

  @Override
  public void call(CallRequest call, Consumer<CallResult> result) {
    PathRule.join(participant.url(), call.path())
        .ifPresentOrElse(
            url -> new Exchange(call, url, result).start(),
            () -> result.accept(new CallResult.Rejected("the path is not allowed")));
  }

  /** Holds the state of one call. Its thread and its timer both end it; the first one counts. */
  private final class Exchange implements Runnable {
    private final CallRequest call;
    private final URI url;
    private final Consumer<CallResult> result;
    private final ParticipantSpan span;
    private final long deadlineNanos;
    private final AnswerReader reader = new AnswerReader();
    private Socket socket = new Socket(Proxy.NO_PROXY);
    private boolean hasEnded;
    private volatile boolean isSent;
    private Cancellable timer;

    Exchange(CallRequest call, URI url, Consumer<CallResult> result) {
      this.call = call;
      this.url = url;
      this.result = result;
      this.span = ParticipantSpan.begin(tracing, participant, call);
      this.deadlineNanos = System.nanoTime() + call.timeout().toNanos();
    }

    void start() {
      timer =
          system
              .scheduler()
              .scheduleOnce(call.timeout(), (Runnable) this::onTimeout, system.dispatcher());
      threads.execute(this);
    }

    private void onTimeout() {
      threads.remove(this);
      end(timedOut());
    }

    @Override
    public void run() {
      end(send());
      timer.cancel();
    }

    private String timedOut() {
      return "no answer within " + call.timeout().toMillis() + " ms";
    }

    /** Returns why there is no answer, in case there is none. */
    private String send() {
      try {
        List<InetAddress> allowed = new ArrayList<>();
        String objection = "";
        for (InetAddress found : resolver.resolve(host)) {
          // This turns an IPv4-mapped address into an IPv4 address.
          InetAddress address = InetAddress.getByAddress(found.getAddress());
          objection = AddressRule.objection(address).orElse("");
          if (objection.isEmpty()) allowed.add(address);
        }
        if (!allowed.isEmpty()) exchange(connectToAny(allowed));
        return objection;
      } catch (IOException | GeneralSecurityException | RuntimeException failure) {
        return describe(failure);
      }
    }

    /** Each address gets an equal share of the time that is left. */
    private Socket connectToAny(List<InetAddress> addresses)
        throws IOException, GeneralSecurityException {
      for (int next = 0; ; next++) {
        int left = addresses.size() - next;
        try {
          return connect(
              addresses.get(next),
              (int) Math.max(1, (deadlineNanos - System.nanoTime()) / 1_000_000 / left));
        } catch (IOException failed) {
          if (left == 1) throw failed;
        }
      }
    }

    private Socket connect(InetAddress address, int millis)
        throws IOException, GeneralSecurityException {
      Socket plain = newSocket();
      plain.connect(new InetSocketAddress(address, port), millis);
      return isSecure
          ? TlsHandshake.over(plain, SSLContext.getDefault().getSocketFactory(), host, millis)
          : plain;
    }

    private synchronized Socket newSocket() throws IOException {
      if (hasEnded) throw new SocketTimeoutException();
      socket.close();
      socket = new Socket(Proxy.NO_PROXY);
      return socket;
    }

    private void exchange(Socket connection) throws IOException {
      InputStream answer = connection.getInputStream();
      isSent = true;
      try {
        connection.getOutputStream().write(request());
      } finally {
        // A server may answer and close before it has read the whole request.
        reader.read(answer);
      }
    }

    private byte[] request() {
      Map<String, Object> headers = new LinkedHashMap<>();
      headers.put("Host", url.getRawAuthority());
      headers.put("User-Agent", "folkmoot");
      headers.put("Connection", "close");
      headers.put("Idempotency-Key", call.idempotencyKey());
      headers.put("Saga-Step", call.step());
      headers.putAll(span.headers());
      headers.putAll(participant.headers());
      if (call.body().length > 0) headers.put("Content-Type", "application/json");
      headers.put("Content-Length", call.body().length);
      StringBuilder text =
          new StringBuilder(call.method() + " " + url.getRawPath() + " HTTP/1.1\r\n");
      headers.forEach((name, value) ->
          text.append((name + ": " + value).replaceAll("[\r\n]", " ")).append("\r\n"));
      byte[] head = text.append("\r\n").toString().getBytes(UTF_8);
      return ByteBuffer.allocate(head.length + call.body().length)
          .put(head)
          .put(call.body())
          .array();
    }

    /** The status decides, even if the rest of the answer is broken or never ends. */
    private synchronized void end(String whyUnanswered) {
      if (hasEnded) return;
      hasEnded = true;
      try {
        // This is the socket below TLS, whose orderly close could wait for the participant.
        socket.close();
      } catch (IOException ignored) {
        // The result does not depend on it.
      }
      Collection<String> secrets = participant.headers().values();
      CallResult.Cause cause = isSent ? CallResult.Cause.UNANSWERED : CallResult.Cause.UNAVAILABLE;
      CallResult outcome =
          reader
              .answer()
              .map(answer -> {
                CallResult told = AnswerRule.result(answer, secrets, Instant.now());
                return call.keepsAnswer()
                    ? AnswerRule.withBody(told, reader.wholeBody(), secrets)
                    : told;
              })
              .orElse(new CallResult.Failed(cause, whyUnanswered, Duration.ZERO));
      span.end(reader.answer().map(AnswerReader.Answer::status), outcome);
      result.accept(outcome);
    }

    /** The message of a failure may have addresses and parts of the answer, so it is not used. */
    private String describe(Exception failure) {
      if (isSent) return "the connection ended without a valid answer";
      if (failure instanceof UnknownHostException) return "its host name has no address";
      if (failure instanceof SocketTimeoutException) return timedOut();
      return failure instanceof SSLException || failure instanceof GeneralSecurityException
          ? "TLS has failed: check its certificate"
          : "it accepts no connection";
    }
  }
}
