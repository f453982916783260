package folkmoot.gateway.server;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.routes.HttpInput;
import folkmoot.gateway.routes.UnsentResponses;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.AttributeKey;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.settings.ServerSettings;

/**
 * Accepts connections as long as {@link ConnectionPlaces} has a place, and serves HTTP on each.
 * Further connections wait in the backlog of the operating system, where they take no file
 * descriptor of this process. They also wait there while the node is behind, so that they do not
 * delay the answers to earlier ones.
 */
final class HttpListener {
  /** Answers the requests of connections within the limit, and of those beyond it. */
  record Routes(
      Function<HttpRequest, CompletionStage<HttpResponse>> ordinary,
      Function<HttpRequest, CompletionStage<HttpResponse>> excess,
      UnsentResponses unsent,
      HttpInput input) {}

  /** Time to send the last response of a connection. */
  private static final Duration LAST = Duration.ofMillis(500);

  /**
   * Each loop takes an arena, with chunks of 512 KiB. The adaptive default allocates native memory
   * all the time.
   */
  private static final ByteBufAllocator BUFFERS =
      new PooledByteBufAllocator(
          true,
          1,
          Math.max(1, Runtime.getRuntime().availableProcessors() / 4),
          8192,
          6,
          64,
          16,
          false);

  private static final AttributeKey<ExcessConnection> EXCESS = AttributeKey.valueOf("excess");

  private final ActorSystem<?> system;
  private final HttpConnection.Limits limits;
  private final ConnectionPlaces places;
  private final ServerSettings settings;
  private final Optional<Supplier<SSLEngine>> tls;
  private final Routes routes;
  private final ConnectionStreams streams;
  private final Map<SocketChannel, HttpConnection> connections = new ConcurrentHashMap<>();
  private final CompletableFuture<Done> ended = new CompletableFuture<>();
  private final ServerChannelRecvByteBufAllocator accepts = new ServerChannelRecvByteBufAllocator();
  private volatile Channel binding;
  private volatile boolean isFinishing;

  /** Only the accepting loop uses it. */
  private final AcceptRounds rounds = new AcceptRounds();

  HttpListener(
      ActorSystem<?> system,
      HttpConnection.Limits limits,
      ConnectionPlaces places,
      ServerSettings settings,
      Optional<Supplier<SSLEngine>> tls,
      Routes routes) {
    this.system = system;
    this.limits = limits;
    this.places = places;
    this.settings = settings;
    this.tls = tls;
    this.routes = routes;
    this.streams = new ConnectionStreams(system, settings);
  }

  /** Opens the port; fails if that is not possible. */
  CompletionStage<InetSocketAddress> bind(String host, int port, int backlog) {
    SocketLoops loops =
        SocketLoops.of(system, GatewaySettings.eventLoops(system.settings().config()));
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loops.acceptor(), loops.connections())
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_BACKLOG, backlog)
            .option(ChannelOption.RECVBUF_ALLOCATOR, accepts.maxMessagesPerRead(acceptsPerPoll()))
            .childOption(ChannelOption.AUTO_READ, false)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.ALLOCATOR, BUFFERS)
            .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
            .childOption(
                ChannelOption.RECVBUF_ALLOCATOR,
                new FixedRecvByteBufAllocator(SocketStage.CHUNK_BYTES).maxMessagesPerRead(1))
            .handler(
                new ChannelInboundHandlerAdapter() {
                  @Override
                  public void channelRead(ChannelHandlerContext context, Object socket) {
                    count((SocketChannel) socket);
                    context.fireChannelRead(socket);
                  }
                })
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel socket) {
                    serve(socket);
                  }
                })
            .bind(host, port);
    binding = bound.channel();
    CompletableFuture<InetSocketAddress> address = new CompletableFuture<>();
    bound.addListener(done -> {
      if (done.isSuccess()) address.complete((InetSocketAddress) binding.localAddress());
      else address.completeExceptionally(done.cause());
    });
    return address;
  }

  /**
   * Gives a new socket its place, before the next one is accepted. It runs on the accepting loop.
   */
  private void count(SocketChannel socket) {
    Optional<ExcessConnection> excess =
        places.isFull()
            ? Optional.of(new ExcessConnection(socket, tls.isPresent()))
            : Optional.empty();
    excess.ifPresent(socket.attr(EXCESS)::set);
    Function<HttpRequest, CompletionStage<HttpResponse>> answers =
        excess.isEmpty() ? routes.ordinary() : request -> answer(socket, excess.get(), request);
    HttpConnection connection =
        new HttpConnection(
            socket,
            from(socket.remoteAddress(), answers),
            limits,
            places::isFull,
            routes.unsent(),
            routes.input());
    excess.ifPresentOrElse(state -> places.takeSpare(connection, state), places::take);
    connections.put(socket, connection);
    rounds.accepted();
    onConnectionsChanged(socket.parent());
  }

  /** Runs on the loop of the socket. */
  private void serve(SocketChannel socket) {
    HttpConnection connection = connections.get(socket);
    Optional<ExcessConnection> excess = Optional.ofNullable(socket.attr(EXCESS).get());
    TlsStarter.Turns turns = excess.isPresent() ? excess.get() : TlsStarter.Turns.IGNORED;
    tls.ifPresent(engines -> socket.pipeline().addLast(new TlsStarter(engines, turns)));
    socket
        .closeFuture()
        .addListener(closed ->
            connection
                .acceptor()
                .execute(() -> {
                  connections.remove(socket);
                  places.release(connection);
                  onConnectionsChanged(socket.parent());
                }));
    connection.closed().thenRun(() -> closeWhenIdle(socket));
    streams
        .start(connection)
        .whenCompleteAsync(
            (none, failure) -> {
              excess.ifPresent(ExcessConnection::started);
              onStarted(connection, failure == null);
            },
            connection.acceptor());
  }

  /** Answers on a connection that was beyond the limit when it came. A place may be free by now. */
  private CompletionStage<HttpResponse> answer(
      SocketChannel socket, ExcessConnection state, HttpRequest request) {
    if (state.isAdmitted()) return routes.ordinary().apply(request);
    return CompletableFuture.supplyAsync(() -> admits(socket, state), socket.parent().eventLoop())
        .thenComposeAsync(
            isAdmitted ->
                isAdmitted
                    ? routes.ordinary().apply(request)
                    : routes
                        .excess()
                        .apply(request)
                        .whenComplete((any, failure) -> state.clientsTurn()),
            system.executionContext());
  }

  /** Runs on the accepting loop. */
  private boolean admits(SocketChannel socket, ExcessConnection state) {
    if (state.isAdmitted() || places.tryToAdmit(connections.get(socket))) return true;
    state.requested();
    return false;
  }

  private void onStarted(HttpConnection connection, boolean runs) {
    rounds.started();
    onConnectionsChanged(connection.socket().parent());
    if (!runs) connection.socket().close();
    else if (isFinishing) connection.finish();
    else connection.socket().config().setAutoRead(true);
  }

  /** A client that does not read its last response must not keep the socket. */
  private void closeWhenIdle(SocketChannel socket) {
    if (!socket.isOpen()) return;
    var timer =
        socket
            .eventLoop()
            .schedule(() -> socket.close(), limits.idle().toNanos(), TimeUnit.NANOSECONDS);
    socket.closeFuture().addListener(closed -> timer.cancel(false));
  }

  /** Netty accepts all of them before it reports the first, so they must fit below the limit. */
  private int acceptsPerPoll() {
    return Math.max(1, Math.min(rounds.size(), places.free()));
  }

  private void onConnectionsChanged(Channel port) {
    accepts.maxMessagesPerRead(acceptsPerPoll());
    if (port.isOpen()) port.config().setAutoRead(!rounds.isUnderWay() && places.free() > 0);
    else if (connections.isEmpty()) ended.complete(Done.getInstance());
  }

  /** The routes, which see the address of the client if the settings say so. */
  private Function<HttpRequest, CompletionStage<HttpResponse>> from(
      InetSocketAddress client, Function<HttpRequest, CompletionStage<HttpResponse>> answers) {
    if (!settings.getRemoteAddressAttribute()) return answers;
    RemoteAddress address = RemoteAddress.create(client);
    return request -> answers.apply(request.addAttribute(AttributeKeys.remoteAddress, address));
  }

  /**
   * Closes the port, and each connection as soon as no request is under way on it.
   *
   * @param patience after which requests that are still under way are answered with {@code last}
   * @return completes when all are closed
   */
  CompletionStage<Done> finish(Duration patience, HttpResponse last) {
    isFinishing = true;
    // The port is free only after the next select, which comes before a scheduled task.
    binding
        .close()
        .addListener(closed ->
            binding
                .eventLoop()
                .schedule(() -> onConnectionsChanged(binding), 0, TimeUnit.NANOSECONDS));
    connections.values().forEach(HttpConnection::finish);
    after(patience, () -> connections.values().forEach(connection -> connection.answer(last)));
    after(patience.plus(LAST), () -> connections.keySet().forEach(SocketChannel::close));
    return ended;
  }

  private void after(Duration delay, Runnable task) {
    system.scheduler().scheduleOnce(delay, task, system.executionContext());
  }
}
