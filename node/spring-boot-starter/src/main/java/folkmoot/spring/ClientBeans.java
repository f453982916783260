package folkmoot.spring;

import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.embedded.EmbeddedNode;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Registers the beans that depend on the properties: the keyspaces, and the node if there is one.
 */
final class ClientBeans implements ImportBeanDefinitionRegistrar {
  private final Environment environment;
  private final BeanFactory beans;

  ClientBeans(Environment environment, BeanFactory beans) {
    this.environment = environment;
    this.beans = beans;
  }

  @Override
  public void registerBeanDefinitions(
      AnnotationMetadata importer, BeanDefinitionRegistry registry) {
    FolkmootProperties properties = new FolkmootProperties(environment);
    for (String name : properties.keyspaces().keySet())
      registry.registerBeanDefinition(
          registry.isBeanNameInUse(name) ? name + "Keyspace" : name,
          dependent(
              new RootBeanDefinition(
                  KeyspaceClient.class,
                  () -> beans.getBean("folkmootClient", FolkmootClient.class).keyspace(name))));
    if (!properties.isRemote())
      registry.registerBeanDefinition(
          "folkmootNode",
          dependent(
              new RootBeanDefinition(
                  EmbeddedNode.class, () -> beans.getBean(Connection.class).node().orElseThrow())));
  }

  /** The connection closes the node, after all beans that use it. */
  private static RootBeanDefinition dependent(RootBeanDefinition definition) {
    definition.setDependsOn("folkmootConnection");
    definition.setDestroyMethodName("");
    return definition;
  }
}
