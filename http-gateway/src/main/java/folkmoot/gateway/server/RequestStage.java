package folkmoot.gateway.server;

import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;

/** Has the routes answer the requests of a connection, one after the other. */
final class RequestStage extends GraphStage<FlowShape<HttpRequest, HttpResponse>> {
  private final Inlet<HttpRequest> in = Inlet.create("RequestStage.in");
  private final Outlet<HttpResponse> out = Outlet.create("RequestStage.out");
  private final FlowShape<HttpRequest, HttpResponse> shape = FlowShape.of(in, out);

  @Override
  public FlowShape<HttpRequest, HttpResponse> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic(HttpConnection.of(attributes));
  }

  private final class Logic extends GraphStageLogic {
    private final HttpConnection connection;
    private final AsyncCallback<HttpResponse> answered = createAsyncCallback(this::onAnswer);
    private final AsyncCallback<Throwable> failed = createAsyncCallback(this::failStage);
    private boolean hasRequest;

    /** Null unless a response waits for demand. */
    private HttpResponse response;

    Logic(HttpConnection connection) {
      super(shape);
      this.connection = connection;
      setHandler(
          in,
          new AbstractInHandler() {
            @Override
            public void onPush() {
              hasRequest = true;
              HttpRequest request = grab(in);
              boolean sendsBody = request.method() != HttpMethods.HEAD;
              connection
                  .serve(request)
                  .whenComplete((answer, failure) -> {
                    if (failure == null && sendsBody) connection.hold(answer);
                    if (failure == null) answered.invoke(answer);
                    else failed.invoke(failure);
                  });
            }

            @Override
            public void onUpstreamFinish() {
              proceed();
            }
          });
      setHandler(
          out,
          new AbstractOutHandler() {
            @Override
            public void onPull() {
              proceed();
            }
          });
    }

    private void onAnswer(HttpResponse answer) {
      response = answer;
      proceed();
    }

    private void proceed() {
      if (response != null && isAvailable(out)) {
        push(out, connection.served(response));
        response = null;
        hasRequest = false;
      }
      if (hasRequest) return;
      if (isClosed(in)) completeStage();
      else if (!hasBeenPulled(in)) pull(in);
    }
  }
}
