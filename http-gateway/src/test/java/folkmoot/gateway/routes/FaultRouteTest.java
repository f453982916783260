package folkmoot.gateway.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.TestSettings;
import folkmoot.gateway.routes.admin.FaultRoute;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Body;
import folkmoot.gateway.routes.common.CommonHeaders;
import folkmoot.gateway.routes.common.RequestIds;
import folkmoot.gateway.routes.common.RequestInfo;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.protocol.client.FaultRequest;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** From where a node that is open to a network takes faults. */
class FaultRouteTest {
  private static final ActorTestKit KIT = ActorTestKit.create();

  private final TestProbe<FaultRequest> lab = KIT.createTestProbe(FaultRequest.class);

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private void ask(GatewaySettings settings, HttpRequest request) throws BadRequest {
    Responses responses = new Responses(new CommonHeaders("*"), "node-1");
    FaultRoute route = new FaultRoute(KIT.system(), settings, Optional.of(lab.ref()), responses);
    RequestInfo info = RequestInfo.of(request, new RequestIds("node-1", 0), true);
    assertThat(route.serve(info, new Body.Whole(new byte[0]), Optional.empty())).isNotNull();
  }

  private static HttpRequest from(String address) throws UnknownHostException {
    RemoteAddress client = RemoteAddress.create(InetAddress.getByName(address));
    return HttpRequest.create("/v1/faults").addAttribute(AttributeKeys.remoteAddress, client);
  }

  @Test
  void onANetworkOnlyItsOwnMachineInjectsFaults() throws Exception {
    GatewaySettings settings = TestSettings.onNetwork();
    for (String address : List.of("127.0.0.1", "::1")) {
      ask(settings, from(address));
      lab.expectMessageClass(FaultRequest.Show.class);
    }
    HttpRequest unknown = HttpRequest.create("/v1/faults");
    for (HttpRequest request : List.of(from("192.0.2.1"), from("2001:db8::1"), unknown)) {
      assertThatThrownBy(() -> ask(settings, request))
          .isInstanceOfSatisfying(
              BadRequest.class,
              refused -> assertThat(refused.code()).isEqualTo("faults_local_only"));
    }
    lab.expectNoMessage();
  }

  @Test
  void elsewhereTheAddressDoesNotCount() throws Exception {
    ask(TestSettings.with(), HttpRequest.create("/v1/faults"));
    lab.expectMessageClass(FaultRequest.Show.class);
  }
}
