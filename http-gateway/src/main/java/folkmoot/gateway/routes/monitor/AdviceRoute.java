package folkmoot.gateway.routes.monitor;

import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.ObjectBody;
import folkmoot.gateway.routes.common.Parameters;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Route;
import folkmoot.protocol.advice.Advice;
import folkmoot.protocol.advice.Advisor;
import folkmoot.protocol.advice.DataType;
import folkmoot.protocol.advice.Needs;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.monitor.Latencies;
import folkmoot.protocol.monitor.Observation;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Lists the kinds of data (GET), and recommends how to store one of them (POST). */
public final class AdviceRoute {
  private static final int MAX_BYTES = 1024;
  private static final String DATA_TYPE = "dataType";
  private static final String PARTITION = "writesDuringPartition";
  private static final String UNTRUSTED = "untrustedNodes";

  private record DataTypeList(List<String> dataTypes) {}

  private record MeasuredLatency(long operations, double p50Ms, double p99Ms) {}

  private record AdviceBody(
      Advice advice,
      Optional<MeasuredLatency> measuredReads,
      Optional<MeasuredLatency> measuredWrites) {}

  private final MonitorClient monitor;
  private final int maxJsonDepth;

  public AdviceRoute(MonitorClient monitor, int maxJsonDepth) {
    this.monitor = monitor;
    this.maxJsonDepth = maxJsonDepth;
  }

  public CompletionStage<HttpResponse> serve(RequestInfo request, Body body) throws BadRequest {
    Parameters.requireNone(request.target());
    if (request.method().equals("GET"))
      return monitor.ok(request, new DataTypeList(DataType.labels()));
    if (!request.method().equals("POST")) throw BadRequest.method(Route.ADVISE.methods());
    Advice advice = Advisor.advise(needs(body.bytes(MAX_BYTES, "Body")));
    return monitor
        .assessIfPossible(request)
        .thenCompose(now ->
            monitor.ok(
                request,
                new AdviceBody(
                    advice,
                    now.flatMap(known -> measured(known.seen(), advice, false)),
                    now.flatMap(known -> measured(known.seen(), advice, true)))));
  }

  /**
   * Returns the latency of recent requests with the advised strategy and level, if there were any.
   */
  private static Optional<MeasuredLatency> measured(
      Observation seen, Advice advice, boolean write) {
    List<String> keyspaces =
        seen.keyspaces().stream()
            .filter(each -> each.settings().strategy().equals(advice.strategy()))
            .map(Keyspace::name)
            .toList();
    String level = write ? advice.w() : advice.level();
    Latencies all =
        seen.latencies(series ->
            series.write() == write
                && series.level().equals(level)
                && keyspaces.contains(series.keyspace()));
    return all.count() == 0
        ? Optional.empty()
        : Optional.of(
            new MeasuredLatency(all.count(), all.percentileMillis(50), all.percentileMillis(99)));
  }

  private Needs needs(byte[] text) throws BadRequest {

    SortedMap<String, String> fields = new TreeMap<>();
    try {
      JsonReader.requireValue(text, maxJsonDepth);
      JsonReader reader = new JsonReader(text, maxJsonDepth);
      new ObjectBody(reader)
          .fields(
              List.of(DATA_TYPE, PARTITION, UNTRUSTED),
              name -> {
                byte first = text[reader.offset()];
                boolean isText = name.equals(DATA_TYPE);
                if (isText && first != '"') throw invalid(name + " must be a string");
                if (!isText && first != 't' && first != 'f')
                  throw invalid(name + " must be true or false");
                if (first != '"') reader.skipValue();
                fields.put(name, first == '"' ? reader.string() : Boolean.toString(first == 't'));
              },
              fault -> invalid("The body " + fault));
    } catch (InvalidJson invalid) {
      throw BadRequest.invalidJson(invalid);
    }
    DataType type =
        DataType.named(fields.getOrDefault(DATA_TYPE, ""))
            .orElseThrow(
                () -> BadRequest.unknown(DATA_TYPE, "unknown_data_type", DataType.labels()));
    return new Needs(
        type,
        Boolean.parseBoolean(fields.get(PARTITION)),
        Boolean.parseBoolean(fields.get(UNTRUSTED)));
  }

  private static BadRequest invalid(String fault) {
    return BadRequest.bad(fault, "invalid_needs");
  }
}
