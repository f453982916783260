package folkmoot.deploy.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import folkmoot.node.settings.NodeSettings;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** The manifests have only fields that Kubernetes knows, and fit the node. */
class KubernetesFileTest {
  private static final ObjectMapper STRICT = new ObjectMapper();

  static {
    // The model classes take unknown fields, too, unless they cannot set them.
    STRICT.setAnnotationIntrospector(
        new JacksonAnnotationIntrospector() {
          private static final long serialVersionUID = 1;

          @Override
          public Boolean hasAnySetter(Annotated annotated) {
            return false;
          }
        });
  }

  private static final Map<String, Class<?>> KINDS =
      Map.of(
          "v1/Service", Service.class,
          "apps/v1/StatefulSet", StatefulSet.class,
          "policy/v1/PodDisruptionBudget", PodDisruptionBudget.class,
          "networking.k8s.io/v1/NetworkPolicy", NetworkPolicy.class);

  private static List<Object> manifests() throws IOException {
    List<Object> all = new ArrayList<>();
    String file = Files.readString(DistributionFiles.FOLDER.resolve("share/kubernetes.yaml"));
    for (Object each : new Yaml().loadAll(file)) all.add(parsed((Map<?, ?>) each));
    return all;
  }

  private static Object parsed(Map<?, ?> manifest) {
    String kind = manifest.get("apiVersion") + "/" + manifest.get("kind");
    assertThat(KINDS).containsKey(kind);
    return STRICT.convertValue(manifest, KINDS.get(kind));
  }

  private static <T> T only(Class<T> type) throws IOException {
    List<T> found = manifests().stream().filter(type::isInstance).map(type::cast).toList();
    assertThat(found).hasSize(1);
    return found.get(0);
  }

  /** Resolves the variables as the kubelet does: each may refer only to those before it. */
  private static Map<String, String> environment(Container node, String pod) {
    String limit =
        node.getResources().getLimits().get("memory").getNumericalAmount().toPlainString();
    Map<String, String> fields = Map.of("metadata.name", pod, "limits.memory", limit);
    Map<String, String> environment = new TreeMap<>();
    for (EnvVar variable : node.getEnv()) {
      String value =
          variable.getValueFrom() == null ? variable.getValue() : fields.get(field(variable));
      for (Map.Entry<String, String> earlier : environment.entrySet())
        value = value.replace("$(" + earlier.getKey() + ")", earlier.getValue());
      environment.put(variable.getName(), value);
    }
    return environment;
  }

  private static String field(EnvVar variable) {
    return variable.getValueFrom().getFieldRef() == null
        ? variable.getValueFrom().getResourceFieldRef().getResource()
        : variable.getValueFrom().getFieldRef().getFieldPath();
  }

  @Test
  void theMemoryLimitIsRequestedAndPassedToTheLauncher() throws IOException {
    Container node =
        only(StatefulSet.class).getSpec().getTemplate().getSpec().getContainers().get(0);
    assertThat(node.getResources().getRequests())
        .containsAllEntriesOf(node.getResources().getLimits());
    assertThat(environment(node, "folkmoot-0")).containsEntry("MEMORY_LIMIT", "1073741824");
  }

  @Test
  void everyFieldIsKnown() throws IOException {
    assertThat(manifests()).hasSize(6);
    Map<String, Object> wrong =
        Map.of("apiVersion", "v1", "kind", "Service", "spec", Map.of("clusterIp", "None"));
    assertThatThrownBy(() -> parsed(wrong)).hasMessageContaining("clusterIp");
  }

  /** What Kubernetes makes of the variables is what the node is given. */
  @Test
  void eachNodeKnowsTheOthers() throws IOException {
    StatefulSet set = only(StatefulSet.class);
    Container node = set.getSpec().getTemplate().getSpec().getContainers().get(0);
    int replicas = set.getSpec().getReplicas();
    for (int number = 0; number < replicas; number++) {
      String name = set.getMetadata().getName() + "-" + number;
      Map<String, String> environment = environment(node, name);
      assertThat(environment).containsEntry("MOOT_URL", environment.get("PEERS"));
      environment.keySet().removeAll(List.of("MOOT_URL", "MOOT_CA", "MEMORY_LIMIT"));
      assertThat(DistributionFiles.variables()).containsAll(environment.keySet());
      NodeSettings settings = DistributionFiles.settings(environment);
      assertThat(settings.where().host()).isEqualTo(name + "." + set.getSpec().getServiceName());
      assertThat(settings.where().nodes()).isEqualTo(replicas);
      assertThat(node.getPorts().stream().map(ContainerPort::getContainerPort))
          .containsExactly(settings.where().httpPort(), settings.where().remotePort());
    }
  }

  @Test
  void probesAskForRoutesThatThereAre() throws IOException {
    Container node =
        only(StatefulSet.class).getSpec().getTemplate().getSpec().getContainers().get(0);
    Path contract = Path.of("../http-gateway/src/main/resources/openapi.yaml");
    Map<?, ?> routes =
        (Map<?, ?>) ((Map<?, ?>) new Yaml().load(Files.readString(contract))).get("paths");
    for (Probe probe :
        List.of(node.getStartupProbe(), node.getLivenessProbe(), node.getReadinessProbe())) {
      assertThat(routes.containsKey(probe.getHttpGet().getPath())).isTrue();
    }
    // What waits for other nodes must not restart a node.
    assertThat(node.getLivenessProbe().getHttpGet().getPath()).isEqualTo("/health/live");
  }

  @Test
  void aMajorityStaysDuringMaintenance() throws IOException {
    assertThat(only(PodDisruptionBudget.class).getSpec().getMaxUnavailable().getIntVal()).isOne();
    assertThat(only(StatefulSet.class).getSpec().getUpdateStrategy().getType())
        .isEqualTo("OnDelete");
    assertThat(
            only(StatefulSet.class)
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .get(0)
                .getLifecycle()
                .getPreStop()
                .getExec()
                .getCommand())
        .startsWith("sleep");
  }

  @Test
  void theNodesHaveTlsAndTokensFromSecrets() throws IOException {
    PodSpec pod = only(StatefulSet.class).getSpec().getTemplate().getSpec();
    Container node = pod.getContainers().get(0);
    Map<String, String> environment = environment(node, "folkmoot-0");
    assertThat(environment).doesNotContainKey("INSECURE");
    List<String> secrets =
        pod.getVolumes().stream()
            .filter(it -> it.getSecret() != null)
            .map(Volume::getName)
            .toList();
    for (String name : List.of("TLS_DIR", "ACCESS_FILE", "MOOT_CA"))
      assertThat(node.getVolumeMounts())
          .as(name)
          .anyMatch(mount ->
              environment.getOrDefault(name, "").startsWith(mount.getMountPath())
                  && secrets.contains(mount.getName()));
    assertThat(List.of(node.getStartupProbe(), node.getLivenessProbe(), node.getReadinessProbe()))
        .allMatch(probe -> "HTTPS".equals(probe.getHttpGet().getScheme()));
  }
}
