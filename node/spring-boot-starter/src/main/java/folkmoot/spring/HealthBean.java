package folkmoot.spring;

import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;

/** Gives the Actuator the health component {@code folkmoot}. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(HealthIndicator.class)
@Conditional(Conditions.HealthEnabled.class)
class HealthBean {
  @Bean
  @ConditionalOnMissingBean(name = {"folkmootHealthIndicator", "folkmootHealthContributor"})
  HealthIndicator folkmootHealthIndicator(FolkmootHealth health) {
    return () ->
        health
            .problem()
            .map(reason -> Health.down().withDetail("reason", reason))
            .orElseGet(Health::up)
            .build();
  }
}
